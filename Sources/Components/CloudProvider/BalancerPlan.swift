internal import Core
internal import RPC

/// A load balancer as this machine runs it, and as it is saved. Pure.
struct BalancerPlan: Codable, Hashable, Sendable {
    let address: String
    let interface: String
    /// The node port of each port.
    let ports: [Int: Int]
    /// The nodes' addresses.
    let nodes: [String]
    /// The clients that are let in; empty for all.
    let sourceRanges: [String]
    /// True if each client stays with one node.
    let isSticky: Bool
    /// The port at which nodes report whether they have endpoints; nil if all nodes forward traffic.
    let healthPort: Int?

    /// Throws for what a TCP proxy cannot do.
    init(_ request: CloudV1.EnsureLoadBalancerRequest, address: IPAddress, interface: String) throws(GRPCStatus) {
        let balancer = request.loadBalancer
        guard balancer.ipFamilies.isEmpty || balancer.ipFamilies.contains("IPv4") else {
            throw GRPCStatus(.invalidArgument, "only IPv4 is supported")
        }
        var ports: [Int: Int] = [:]
        for port in balancer.ports {
            guard port.protocol == "TCP" else {
                throw GRPCStatus(.invalidArgument, "port \(port.port): only TCP is supported, not \(port.protocol)")
            }
            guard (1...65_535).contains(port.port), (1...65_535).contains(port.nodePort) else {
                throw GRPCStatus(.invalidArgument, "port \(port.port) needs a node port")
            }
            ports[Int(port.port)] = Int(port.nodePort)
        }
        if let range = balancer.sourceRanges.first(where: { CIDR($0) == nil }) {
            throw GRPCStatus(.invalidArgument, "source range \"\(range)\" is not a CIDR")
        }
        self.address = address.description
        self.interface = interface
        self.ports = ports
        self.nodes = request.nodes.compactMap { node in
            node.addresses.first { $0.type == "InternalIP" && IPAddress($0.address)?.isIPv4 == true }?.address
        }
        self.sourceRanges = balancer.sourceRanges
        self.isSticky = balancer.sessionAffinity == "ClientIP"
        self.healthPort = (1...65_535).contains(balancer.healthCheckNodePort) ? Int(balancer.healthCheckNodePort) : nil
    }

    /// The nodes in the order in which a client's connection tries them; none for a client that is not let in.
    /// - Parameter turn: the number of the connection.
    func nodes(for client: String, turn: Int, unhealthy: Set<String>) -> [String] {
        guard let source = IPAddress(client),
            self.sourceRanges.isEmpty || self.sourceRanges.contains(where: { CIDR($0)?.contains(source) == true })
        else { return [] }
        let healthy = self.nodes.filter { !unhealthy.contains($0) }
        guard !healthy.isEmpty else { return [] }
        let first = (self.isSticky ? source.bytes.reduce(0) { $0 + Int($1) } : turn) % healthy.count
        return Array(healthy[first...] + healthy[..<first])
    }
}

extension Inventory.Pool {
    /// Returns a load balancer's address: the one that it asks for, else the one that it has, else the first free one.
    /// - Parameters:
    ///   - plans: all load balancers so far, by name.
    ///   - local: this machine's addresses. Those that belong to no load balancer are in use for something else.
    func address(
        for balancer: CloudV1.LoadBalancer,
        among plans: [String: BalancerPlan],
        local: Set<String>
    ) throws(GRPCStatus) -> IPAddress {
        let taken = Set(plans.filter { $0.key != balancer.name }.values.map(\.address))
        // The status supplies the address if the saved state was lost.
        let own = [plans[balancer.name]?.address].compactMap(\.self) + balancer.ingress.map(\.ip)
        let free = self.addresses.filter { address in
            let text = address.description
            return !taken.contains(text) && (own.contains(text) || !local.contains(text))
        }
        if !balancer.loadBalancerIp.isEmpty {
            guard let wanted = IPAddress(balancer.loadBalancerIp), free.contains(wanted) else {
                throw GRPCStatus(.invalidArgument, "\(balancer.loadBalancerIp) is no free address of the inventory")
            }
            return wanted
        }
        guard let address = own.compactMap({ IPAddress($0) }).first(where: free.contains) ?? free.first else {
            throw GRPCStatus(.resourceExhausted, "all load balancer addresses of the inventory are in use")
        }
        return address
    }
}

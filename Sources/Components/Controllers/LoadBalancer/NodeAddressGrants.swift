internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Gives a Service the addresses of the trusted nodes on which all its ports are free. Each port belongs to one Service
/// in the whole cluster; a node's own listeners and its pods' host ports take precedence.
struct NodeAddressGrants {
    /// The maximum number of nodes per Service: each address costs a rule on every node and an entry in the Service.
    private static let nodesMax = 64

    /// Pods by their host ports: `80/TCP on node-1`.
    static let byHostPort = ObjectIndex("hostPort") { message in
        let pod = CoreV1.Pod(underlying: message)
        let ports = (pod.spec.initContainers + pod.spec.containers).flatMap(\.ports).filter { $0.hostPort != 0 }
        guard !ports.isEmpty, !pod.status.hasTerminalPhase else { return [] }
        return ports.map { "\($0.hostPort)/\($0.protocol) on \(pod.spec.nodeName)" }
    }

    let nodes: [BalancerNode]
    /// All Services that can be reached from outside.
    let exposed: [CoreV1.Service]
    /// The ports that the ingress owns, even while it does not listen at them, as after a reboot.
    let ingressPorts: [String]

    /// - Parameter services: the oldest first.
    func grants(for services: [CoreV1.Service], _ world: borrowing World) -> [AddressGrant] {
        var users = Dictionary(self.ingressPorts.map { ($0, "the ingress") }) { first, _ in first }
        for service in services.reversed() {
            for port in service.ownPorts { users[port.numberAndProtocol] = service.title }
        }
        for service in self.exposed {
            for port in service.spec.ports where port.nodePort != 0 {
                // A Service's node port does not conflict with its own port of the same number.
                let user = port.nodePort == port.port ? service.title : "\(service.title) as a node port"
                users["\(port.nodePort)/\(port.protocol)"] = user
            }
        }
        var grants: [AddressGrant] = []
        for service in services {
            let ports = service.spec.ports.map(\.numberAndProtocol)
            var grant = AddressGrant(service: service, source: .nodes)
            grant.problems = ports.compactMap { port in
                users[port].flatMap { $0 == service.title ? nil : "port \(port) is in use by \($0)" }
            }
            if grant.problems.isEmpty { self.addNodes(to: &grant, world) }
            if !grant.addresses.isEmpty { for port in ports { users[port] = service.title } }
            if case let request = AddressRequest(service), request.annotation != nil {
                grant.problems.append("\(request.field): has no effect without a pool; set loadBalancers.pool")
            }
            grants.append(grant)
        }
        return grants
    }

    private func addNodes(to grant: inout AddressGrant, _ world: borrowing World) {
        let spec = grant.service.spec
        let ports = spec.ports.map(\.numberAndProtocol)
        var nodes = self.nodes.filter { $0.isServing && $0.isTrusted }
        if nodes.isEmpty { return grant.problems.append("there are no available nodes") }
        let wish = IPAddress(spec.loadBalancerIP)
        if !spec.loadBalancerIP.isEmpty {
            nodes.removeAll { node in !node.addresses.contains { $0 == wish } }
            let problem = "spec.loadBalancerIP: \(spec.loadBalancerIP) is no available node's, and there is no pool"
            if nodes.isEmpty { return grant.problems.append(problem) }
        }
        if spec.externalTrafficPolicy == .local {
            let hosts = Self.hosts(of: grant.service, world)
            nodes.removeAll { !hosts.contains($0.name) }
            var problem = "spec.externalTrafficPolicy is Local, and there is no ready endpoint on any eligible node"
            if let host = self.nodes.first(where: { !$0.isTrusted && hosts.contains($0.name) }) {
                problem += "; node \(host.name) lacks the label \(NodeTrust.label)"
            }
            if nodes.isEmpty { return grant.problems.append(problem) }
        }
        var count = 0
        for node in nodes where count < Self.nodesMax {
            let addresses = spec.ipFamilies.compactMap { family in
                ([wish].compactMap(\.self) + node.addresses).first { $0.family.inService == family }
            }
            var problems = addresses.isEmpty ? ["node \(node.name) has no address of the Service's IP families"] : []
            for port in ports {
                if let pod = world.list(CoreV1.Pod.self, by: Self.byHostPort, "\(port) on \(node.name)").first {
                    problems.append("port \(port) is in use on node \(node.name) by pod \(ObjectKey(pod.metadata))")
                } else if node.ports[port] == false {
                    problems.append("port \(port) is in use on node \(node.name)")
                }
            }
            grant.problems += problems
            // A node that has not answered yet may use the port itself.
            guard problems.isEmpty, ports.allSatisfy({ node.ports[$0] == true }) else { continue }
            grant.addresses += addresses
            count += 1
        }
    }

    /// The nodes with a ready endpoint.
    private static func hosts(of service: CoreV1.Service, _ world: borrowing World) -> Set<String> {
        let key = "\(service.metadata.namespace)/\(service.metadata.name)"
        let slices = world.list(DiscoveryV1.EndpointSlice.self, by: .slicesByService, key)
        return Set(slices.flatMap(\.endpoints).filter { $0.conditions.ready != false }.compactMap(\.nodeName))
    }
}

internal import Core
internal import KubernetesAPI

/// Finds the endpoints of backends during one pass.
///
/// Whoever may create a Service chooses an ExternalName, and what it resolves to. So it never leads to a node's own
/// servers, or to a cloud's metadata service.
struct EndpointFinder: Sendable {
    /// The metadata services of AWS (IPv6), Google (IPv6) and Alibaba. The others are link-local.
    private static let metadataRanges = ["fd00:ec2::/32", "fd20:ce::254/128", "100.100.100.200/32"].compactMap {
        CIDR($0)
    }

    /// The hosts outside the cluster that have been asked for.
    private(set) var hosts: Set<ExternalNames.Key> = []
    /// A sentence for each host that has no addresses, or forbidden ones.
    private(set) var problems: Set<String> = []
    private let names: ExternalNames
    private let nodeAddresses: Set<IPAddress>
    private let closedRanges: [CIDR]
    private let ownPorts: Set<Int>
    private let slices: @Sendable (String) -> [DiscoveryV1.EndpointSlice]
    /// Each Service's slices are read once, however many of its ports are used.
    private var services: [String: [String: [EndpointGroup]]] = [:]

    /// - Parameters:
    ///   - clusterRanges: the pod and service CIDRs, in which nodes have addresses too.
    ///   - slices: returns the slices of a Service by its `namespace/name`.
    init(
        _ table: RoutingTable,
        names: ExternalNames,
        localAddresses: Set<IPAddress>,
        clusterRanges: [CIDR],
        slices: @escaping @Sendable (String) -> [DiscoveryV1.EndpointSlice]
    ) {
        self.names = names
        self.closedRanges = clusterRanges + Self.metadataRanges
        self.slices = slices
        self.nodeAddresses = localAddresses.union((table.nodeAddresses ?? []).compactMap { IPAddress($0) })
        self.ownPorts = Set(table.ports.map(\.number)).intersection([80, 443])
    }

    /// Returns the endpoints of a backend; nil while its host has not been looked up.
    mutating func endpoints(of backend: ServiceBackend) -> [EndpointGroup]? {
        guard let external = backend.external else {
            return self.endpoints(of: "\(backend.namespace)/\(backend.name)", port: backend.port)
        }
        let title = "the host \(external.host), which is a backend in the namespace \(backend.namespace),"
        var groups: [EndpointGroup]
        if let service = external.service {
            groups = self.endpoints(of: service, port: backend.port)
        } else {
            let key = ExternalNames.Key(namespace: backend.namespace, host: external.host)
            self.hosts.insert(key)
            guard let addresses = self.names[key] else { return nil }
            if addresses.isEmpty { self.problems.insert("\(title) cannot be resolved") }
            groups = (1...65_535).contains(external.port) ? [.init(port: external.port, addresses: addresses)] : []
        }
        for (index, group) in groups.enumerated() {
            groups[index].addresses = group.addresses.filter { self.mayReach($0, port: group.port, for: backend) }
            guard groups[index].addresses.count < group.addresses.count else { continue }
            self.problems.insert("\(title) has a loopback, link-local, node or cluster address, which is not used")
        }
        return groups
    }

    private func mayReach(_ address: IPAddress, port: Int, for backend: ServiceBackend) -> Bool {
        guard address.isGlobalUnicast else { return false }
        if self.nodeAddresses.contains(address) { return backend.mayBeIngress && self.ownPorts.contains(port) }
        return backend.external?.service != nil || !self.closedRanges.contains { $0.contains(address) }
    }

    private mutating func endpoints(of service: String, port: String) -> [EndpointGroup] {
        let ports = self.services[service] ?? EndpointGroup.byPort(in: self.slices(service))
        self.services[service] = ports
        return ports[port] ?? []
    }
}

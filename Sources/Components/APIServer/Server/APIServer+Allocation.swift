internal import Core
internal import KubernetesAPI
internal import Store

extension APIServer {
    /// Builds the allocator of Services' cluster IPs and node ports from the configured ranges.
    static func allocation(
        _ configuration: Configuration,
        stored: StoredObjects,
        makeUID: @escaping @Sendable () -> String
    ) throws -> ServiceAllocation {
        guard let records = stored.of(NetworkingV1.IPAddress.self) else {
            throw StatusError.internalError("Services need the API networking.k8s.io/v1 for their cluster IPs")
        }
        let store = stored.store
        let ranges = configuration.serviceCIDRs.compactMap(ClusterIPRange.init)
        guard !ranges.isEmpty, Set(ranges.map(\.family)).count == configuration.serviceCIDRs.count else {
            let text = configuration.serviceCIDRs.joined(separator: ",")
            throw StatusError.internalError("\(text) is not one CIDR per IP family, each of 2 to 20 host bits")
        }
        let random: @Sendable () -> UInt64 = {
            var generator = SystemRandomNumberGenerator()
            return generator.next()
        }
        let ports = configuration.serviceNodePorts
        let pools = zip(ranges, ["serviceips", "secondaryserviceips"]).map { range, name in
            let allocator = NumberAllocator(
                store: store,
                key: "/registry/ranges/\(name)",
                range: range.text,
                count: range.usableCount,
                reserved: 0,
                random: random
            )
            return ClusterIPAllocator.Pool(range: range, allocator: allocator)
        }
        return ServiceAllocation(
            addresses: ClusterIPAllocator(
                pools: pools,
                stored: stored,
                records: records,
                random: random,
                makeUID: makeUID
            ),
            ports: ports,
            portAllocator: NumberAllocator(
                store: store,
                key: "/registry/ranges/servicenodeports",
                range: "\(ports.lowerBound)-\(ports.upperBound)",
                count: ports.count,
                reserved: min(max(16, ports.count / 32), 128),
                random: random
            ),
            sharesStore: configuration.sharesStore
        )
    }
}

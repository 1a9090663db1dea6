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
        let ranges = configuration.serviceCIDRs.compactMap { CIDR($0) }
            .filter { !$0.address.isMapped && (2...20).contains($0.hostBits) }
        guard !ranges.isEmpty, Set(ranges.map(\.family)).count == configuration.serviceCIDRs.count else {
            let text = configuration.serviceCIDRs.joined(separator: ",")
            throw StatusError.internalError("\(text) is not one CIDR per IP family, each of 2 to 20 host bits")
        }
        let random: @Sendable () -> UInt64 = {
            var generator = SystemRandomNumberGenerator()
            return generator.next()
        }
        let ports = configuration.serviceNodePorts
        return ServiceAllocation(
            addresses: ClusterIPAllocator(
                defaults: ranges.map(\.masked),
                stored: stored,
                records: records,
                random: random,
                makeUID: makeUID
            ),
            ports: ports,
            portAllocator: NumberAllocator(
                store: stored.store,
                key: "/registry/ranges/servicenodeports",
                range: "\(ports.lowerBound)-\(ports.upperBound)",
                count: ports.count,
                reserved: min(max(16, ports.count / 32), 128),
                random: random
            )
        )
    }
}

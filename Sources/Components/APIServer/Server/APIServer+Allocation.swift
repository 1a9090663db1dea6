internal import Core
internal import KubernetesAPI
internal import Store

extension APIServer {
    /// Builds the allocator of Services' cluster IPs and node ports from the configured ranges.
    static func allocation(
        _ configuration: Configuration,
        _ store: any KeyValueStore
    ) throws -> ServiceAllocation {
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
                reserved: min(max(16, range.usableCount / 16), 256),
                random: random
            )
            return ServiceAllocation.Pool(range: range, allocator: allocator)
        }
        return ServiceAllocation(
            pools: pools,
            ports: ports,
            portAllocator: NumberAllocator(
                store: store,
                key: "/registry/ranges/servicenodeports",
                range: "\(ports.lowerBound)-\(ports.upperBound)",
                count: ports.count,
                reserved: min(max(16, ports.count / 32), 128),
                random: random
            )
        )
    }
}

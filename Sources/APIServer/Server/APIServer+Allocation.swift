internal import KubernetesAPI
internal import Store

extension APIServer {
    /// The ranges that addresses and ports of services come from.
    static func allocation(
        _ configuration: Configuration,
        _ store: any KeyValueStore
    ) throws -> ServiceAllocation {
        guard let addresses = ClusterIPRange(configuration.serviceCIDR) else {
            throw StatusError.internalError("\(configuration.serviceCIDR) is not an IPv4 CIDR")
        }
        let random: @Sendable () -> UInt64 = {
            var generator = SystemRandomNumberGenerator()
            return generator.next()
        }
        let ports = configuration.serviceNodePorts
        return ServiceAllocation(
            addresses: addresses,
            ports: ports,
            addressAllocator: NumberAllocator(
                store: store,
                key: "/registry/ranges/serviceips",
                range: addresses.text,
                count: addresses.usableCount,
                reserved: min(max(16, addresses.usableCount / 16), 256),
                random: random
            ),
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

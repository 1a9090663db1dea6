internal import Core

/// The cluster IPs and node ports that a Service holds, as indices into their ranges.
struct ServiceNumbers: Hashable, Sendable {
    /// The indices of cluster IPs in the range of their family.
    var addresses: [IPFamily: Set<Int>] = [:]
    /// The indices of node ports, including the health check node port.
    var ports: Set<Int> = []

    func subtracting(_ other: ServiceNumbers) -> ServiceNumbers {
        var rest = self
        for (family, indices) in other.addresses { rest.addresses[family]?.subtract(indices) }
        rest.ports.subtract(other.ports)
        return rest
    }
}

internal import Core

/// The numbers that a service holds, as places in their ranges.
struct ServiceNumbers: Hashable, Sendable {
    /// The places of cluster IPs in the range of their family.
    var addresses: [IPFamily: Set<Int>] = [:]
    /// Node ports, and the port that tells load balancers of the service's health.
    var ports: Set<Int> = []

    func subtracting(_ other: ServiceNumbers) -> ServiceNumbers {
        var rest = self
        for (family, indices) in other.addresses { rest.addresses[family]?.subtract(indices) }
        rest.ports.subtract(other.ports)
        return rest
    }
}

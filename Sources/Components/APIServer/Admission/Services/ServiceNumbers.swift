internal import Core

/// The cluster IPs and node ports that a Service holds.
struct ServiceNumbers: Hashable, Sendable {
    var addresses: Set<IPAddress> = []
    /// The indices of node ports in their range, including the health check node port.
    var ports: Set<Int> = []

    func subtracting(_ other: ServiceNumbers) -> ServiceNumbers {
        ServiceNumbers(
            addresses: self.addresses.subtracting(other.addresses),
            ports: self.ports.subtracting(other.ports)
        )
    }
}

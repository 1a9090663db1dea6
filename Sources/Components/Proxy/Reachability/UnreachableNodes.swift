internal import Core
package import KubernetesAPI
internal import KubernetesClient
internal import Synchronization
internal import Wire

/// The nodes that this one cannot reach, whose endpoints its service proxy and its ingress avoid.
///
/// State: `Mutex`; `NodeProber` writes it.
package final class UnreachableNodes: Sendable {
    private let current = Mutex<Set<String>>([])
    /// Wakes the service proxy after a change.
    let changes = WakeupSignal()

    /// Creates an empty set.
    package init() {}

    /// The nodes' names.
    package var names: Set<String> { self.current.withLock { $0 } }

    func replace(with names: Set<String>) {
        self.current.withLock { $0 = names }
        self.changes.signal()
    }

    /// Returns the slices of one Service without the endpoints on these nodes. A port never loses its last ready
    /// endpoints, so that a false alarm cannot empty a Service.
    package func removed(from slices: [DiscoveryV1.EndpointSlice]) -> [DiscoveryV1.EndpointSlice] {
        let names = self.names
        guard !names.isEmpty else { return slices }
        func isLost(_ endpoint: DiscoveryV1.Endpoint) -> Bool { endpoint.nodeName.map(names.contains) ?? false }
        func ports(of slice: DiscoveryV1.EndpointSlice) -> [String] {
            slice.ports.map { "\(slice.addressType)/\($0.name ?? "")" }
        }
        guard slices.contains(where: { $0.endpoints.contains(where: isLost) }) else { return slices }
        let serving = slices.filter { $0.endpoints.contains { $0.conditions.ready != false && !isLost($0) } }
        let served = Set(serving.flatMap(ports))
        return slices.map { slice in
            var slice = slice
            if served.isSuperset(of: ports(of: slice)) { slice.endpoints.removeAll(where: isLost) }
            return slice
        }
    }
}

internal import Core

/// The network namespace of a pod on this node.
package struct PodNamespace: Sendable {
    package let path: String
    /// The pod's addresses, the primary one first.
    package let addresses: [IPAddress]

    package init(path: String, addresses: [IPAddress]) {
        self.path = path
        self.addresses = addresses
    }
}

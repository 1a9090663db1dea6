package import Transport

/// Another node, from which images can be fetched.
package struct ImagePeer: Hashable, Sendable {
    /// The Node's name, which its serving certificate must bear.
    package var name: String
    /// The address of its kubelet.
    package var endpoint: HTTPEndpoint
    package var isControlPlane: Bool

    package init(name: String, endpoint: HTTPEndpoint, isControlPlane: Bool) {
        self.name = name
        self.endpoint = endpoint
        self.isControlPlane = isControlPlane
    }
}

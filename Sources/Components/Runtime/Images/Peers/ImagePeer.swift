package import Transport

/// Another node, from which images can be fetched.
package struct ImagePeer: Hashable, Sendable {
    /// The Node's name, which its serving certificate must bear.
    package var name: String
    /// The address of its kubelet.
    package var endpoint: HTTPEndpoint
    package var isControlPlane: Bool
    /// True for a control plane, and for a worker that an administrator has vouched for.
    package var isTrusted: Bool

    package init(name: String, endpoint: HTTPEndpoint, isControlPlane: Bool, isTrusted: Bool) {
        self.name = name
        self.endpoint = endpoint
        self.isControlPlane = isControlPlane
        self.isTrusted = isTrusted
    }
}

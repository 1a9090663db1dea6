internal import Linux

/// A container runtime such as containerd, which the kubelet uses in place of the built-in one.
package struct ExternalRuntime: Hashable, Sendable {
    /// The path of its CRI socket.
    package let socket: String

    /// The reason why the kubelet could not use it; nil if there is none.
    package var problem: String? {
        guard !Files.exists(self.socket) else { return nil }
        return "there is no socket \(self.socket): start that runtime, or correct --container-runtime-endpoint"
    }
}

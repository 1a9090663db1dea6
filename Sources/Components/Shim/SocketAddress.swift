internal import Core
internal import Linux

/// The listen address of a pod's shim.
///
/// The path follows from the containerd (or Martlet) instance, the namespace and the pod, so that a second `start` for
/// the same pod finds the shim that is there.
struct SocketAddress: Equatable {
    /// The environment variable that overrides the socket directory. Martlet's runtime sets it to its state directory.
    static let directoryVariable = "MARTLET_SHIM_SOCKET_DIRECTORY"
    private static let usualDirectory = "/run/containerd/s"

    /// The socket's path.
    let path: String

    init(directory: String?, instance: String, namespace: String, group: String) {
        // Two independent 64-bit FNV-1a hashes. They need not be secret, only unlikely to collide.
        let name = Array("\(instance)\u{0}\(namespace)\u{0}\(group)".utf8)
        let sums = [FNV1a.hash64(name), FNV1a.hash64(name.reversed(), basis: 0x9ae1_6a3b_2f90_404f)]
        self.path = (directory ?? Self.usualDirectory) + "/" + sums.map(Hexadecimal.encode(word:)).joined()
    }

    /// The address as `start` prints it.
    var url: String { "unix://" + self.path }
}

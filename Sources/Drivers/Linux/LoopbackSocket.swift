internal import CLinux

/// Connections to a pod's own loopback addresses.
package enum LoopbackSocket {
    /// Connects to a loopback port in the network namespace at `path`, or in the caller's if `path` is nil. The call
    /// blocks up to the timeout; the returned socket is non-blocking.
    package static func connect(
        port: UInt16,
        isIPv6: Bool,
        networkNamespace path: String?,
        timeoutSeconds: Int32 = 30
    ) throws(SyscallError) -> Descriptor {
        let object = isIPv6 ? "[::1]:\(port)" : "127.0.0.1:\(port)"
        let number = martlet_connect_loopback(path, isIPv6 ? 1 : 0, port, timeoutSeconds)
        return Descriptor(takingOwnership: try checked(number, call: "connect", object: object))
    }
}

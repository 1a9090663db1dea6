internal import CLinux
internal import Glibc

/// Unix domain stream sockets.
package enum UnixSocket {
    /// Returns a non-blocking listening socket. The path must not exist.
    package static func listen(at path: String, backlog: Int32 = 64) throws(SyscallError) -> Descriptor {
        Descriptor(takingOwnership: try checked(martlet_listen_unix(path, backlog), call: "bind", object: path))
    }

    /// Connects and returns a blocking socket.
    package static func connect(to path: String) throws(SyscallError) -> Descriptor {
        let result = martlet_connect_unix(path)
        guard result < 0 else { return Descriptor(takingOwnership: result) }
        return try SyscallError(call: "connect", object: path, errno: -result).appeal(forFile: .init(.connect, path))
    }

    /// Returns two blocking sockets that are connected to each other.
    package static func pair() throws(SyscallError) -> (Descriptor, Descriptor) {
        var numbers: [Int32] = [0, 0]
        guard socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &numbers) == 0 else {
            throw SyscallError(call: "socketpair", errno: errno)
        }
        return (Descriptor(takingOwnership: numbers[0]), Descriptor(takingOwnership: numbers[1]))
    }

    /// Accepts the next connection without blocking; nil if none is pending.
    package static func accept(from listener: Descriptor) throws(SyscallError) -> Descriptor? {
        let result = martlet_accept(listener.number)
        if result == -EAGAIN { return nil }
        return Descriptor(takingOwnership: try checked(result, call: "accept4"))
    }

    /// Receives one descriptor that the peer sends along.
    package static func receiveDescriptor(from socket: Descriptor) throws(SyscallError) -> Descriptor {
        Descriptor(takingOwnership: try checked(martlet_receive_descriptor(socket.number), call: "recvmsg"))
    }
}

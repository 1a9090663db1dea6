internal import CLinux
internal import Glibc

/// Unix domain stream sockets.
package enum UnixSocket {
    /// The longest path that a socket's address holds (unix(7)).
    private static let pathBytesMax = 107

    /// Returns a non-blocking listening socket. The path must not exist.
    package static func listen(at path: String, backlog: Int32 = 64) throws(SyscallError) -> Descriptor {
        Descriptor(takingOwnership: try checked(martlet_listen_unix(path, backlog), call: "bind", object: path))
    }

    /// Connects and returns a blocking socket.
    package static func connect(to path: String) throws(SyscallError) -> Descriptor {
        Descriptor(takingOwnership: try checked(martlet_connect_unix(path), call: "connect", object: path))
    }

    /// Returns a connected, non-blocking socket. Throws instead of waiting if the listener's queue is full.
    ///
    /// The path may be longer than an address holds, as when a container has bound the socket under a shorter one.
    package static func connectAtOnce(to path: String) throws(SyscallError) -> Descriptor {
        let handle = path.utf8.count > Self.pathBytesMax ? try Descriptor(path: path, [.pathOnly]) : nil
        defer { withExtendedLifetime(handle) {} }
        let number = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue), 0)
        let socket = Descriptor(takingOwnership: try checked(number < 0 ? -errno : number, call: "socket"))
        let address = Netlink.bytes(sa_family_t(AF_UNIX)) + (handle?.procPath ?? path).utf8
        let result = address.withUnsafeBytes {
            Glibc.connect(number, $0.baseAddress?.assumingMemoryBound(to: sockaddr.self), socklen_t($0.count))
        }
        guard result != 0 else { return socket }
        return try SyscallError(call: "connect", object: path, errno: errno).appeal(forFile: .init(.connect, path))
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

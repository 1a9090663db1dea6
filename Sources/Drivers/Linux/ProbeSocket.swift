package import Core
internal import Glibc

/// A blocking socket that finds out whether an address answers. Each call ends after the timeout at the latest.
package struct ProbeSocket: Sendable {
    /// The protocol of a socket.
    package enum Kind: Sendable {
        case tcp, udp
        /// ICMP or ICMPv6. The messages that an IPv4 socket receives begin with the IP header (raw(7)).
        case icmp
    }

    private let descriptor: Descriptor

    /// Connects to an address. Throws `ETIMEDOUT` if a TCP peer is silent.
    package init(_ kind: Kind, to address: IPAddress, port: Int, timeoutMilliseconds: Int) throws(SyscallError) {
        self.descriptor = try Self.open(kind, for: address)
        var time = timeval(tv_sec: timeoutMilliseconds / 1000, tv_usec: timeoutMilliseconds % 1000 * 1000)
        for option in [SO_SNDTIMEO, SO_RCVTIMEO] {
            setsockopt(self.descriptor.number, SOL_SOCKET, option, &time, socklen_t(MemoryLayout<timeval>.size))
        }
        let failure = address.withSocketAddress(port: port) { connect(self.descriptor.number, $0, $1) == 0 ? 0 : errno }
        guard failure != 0 else { return }
        throw SyscallError(call: "connect", object: "\(address)", errno: failure == EINPROGRESS ? ETIMEDOUT : failure)
    }

    /// Listens for TCP connections. The kernel completes them, although nobody accepts them.
    package init(listeningAt address: IPAddress, port: Int) throws(SyscallError) {
        self.descriptor = try Self.open(.tcp, for: address)
        let number = self.descriptor.number
        let failure = address.withSocketAddress(port: port) {
            bind(number, $0, $1) == 0 && listen(number, 128) == 0 ? 0 : errno
        }
        guard failure == 0 else { throw SyscallError(call: "listen", object: "\(address)", errno: failure) }
    }

    private static func open(_ kind: Kind, for address: IPAddress) throws(SyscallError) -> Descriptor {
        let type = kind == .tcp ? SOCK_STREAM : kind == .udp ? SOCK_DGRAM : SOCK_RAW
        let transport = kind != .icmp ? 0 : address.isIPv4 ? Int32(IPPROTO_ICMP) : Int32(IPPROTO_ICMPV6)
        let number = socket(
            address.isIPv4 ? AF_INET : AF_INET6,
            Int32(type.rawValue | SOCK_CLOEXEC.rawValue),
            transport
        )
        guard number >= 0 else { throw SyscallError(call: "socket", errno: errno) }
        return Descriptor(takingOwnership: number)
    }

    /// Sends one message.
    package func send(_ bytes: [UInt8]) throws(SyscallError) { try self.descriptor.writeAll(bytes) }

    /// Tells a TCP peer that nothing more will be sent.
    package func finishSending() { shutdown(self.descriptor.number, Int32(SHUT_WR)) }

    /// Receives one message, of which it returns the first 2 KiB. Throws `ETIMEDOUT` if none comes.
    package func receive() throws(SyscallError) -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: 2048)
        let count = recv(self.descriptor.number, &bytes, bytes.count, 0)
        guard count >= 0 else { throw SyscallError(call: "recv", errno: errno == EAGAIN ? ETIMEDOUT : errno) }
        return Array(bytes.prefix(count))
    }
}

package import Core
internal import Glibc

extension IPAddress {
    /// The source address of packets to this address; nil without a route. For IPv6, a public address is preferred to a
    /// temporary one (RFC 5014).
    ///
    /// Connecting a datagram socket makes the kernel choose the source address without sending anything.
    package var localSource: IPAddress? {
        guard let socket = self.socket(SOCK_DGRAM) else { return nil }
        // IPV6_ADDR_PREFERENCES: IPV6_PREFER_SRC_PUBLIC.
        var preference: Int32 = 2
        if !self.isIPv4 { setsockopt(socket.number, Int32(IPPROTO_IPV6), 72, &preference, 4) }
        guard self.withSocketAddress(port: 53, { connect(socket.number, $0, $1) }) == 0 else { return nil }
        return socket.localEndpoint?.address
    }

    /// Returns a socket that listens at a TCP port of this address.
    package func listen(at port: Int) throws(SyscallError) -> Descriptor {
        var isOn: Int32 = 1
        guard let socket = self.socket(SOCK_STREAM), setsockopt(socket.number, SOL_SOCKET, SO_REUSEADDR, &isOn, 4) == 0,
            self.withSocketAddress(port: port, { bind(socket.number, $0, $1) }) == 0,
            Glibc.listen(socket.number, SOMAXCONN) == 0
        else { throw SyscallError(call: "listen", object: "port \(port)", errno: errno) }
        return socket
    }

    /// A new socket of the address's family; nil leaves the reason in `errno`.
    func socket(_ kind: __socket_type) -> Descriptor? {
        let number = Glibc.socket(self.isIPv4 ? AF_INET : AF_INET6, Int32(kind.rawValue | SOCK_CLOEXEC.rawValue), 0)
        return number < 0 ? nil : Descriptor(takingOwnership: number)
    }

    /// Makes a system call with a `struct sockaddr_in` or `struct sockaddr_in6`.
    func withSocketAddress(port: Int, _ call: (UnsafePointer<sockaddr>?, socklen_t) -> Int32) -> Int32 {
        let zeros = [UInt8](repeating: 0, count: 4)
        let parts = [
            Netlink.bytes(UInt16(self.isIPv4 ? AF_INET : AF_INET6)),
            Netlink.bytes(UInt16(truncatingIfNeeded: port).bigEndian), self.isIPv4 ? self.bytes : zeros,
            self.isIPv4 ? zeros : self.bytes, zeros,
        ]
        return parts.flatMap(\.self).withUnsafeBytes { raw in
            call(raw.baseAddress?.assumingMemoryBound(to: sockaddr.self), socklen_t(raw.count))
        }
    }
}

extension Descriptor {
    /// The address and port that a socket of IPv4 or IPv6 is bound to.
    var localEndpoint: (address: IPAddress, port: Int)? {
        var bytes = [UInt8](repeating: 0, count: MemoryLayout<sockaddr_storage>.size)
        var size = socklen_t(bytes.count)
        let result = bytes.withUnsafeMutableBytes { raw in
            getsockname(self.number, raw.baseAddress?.assumingMemoryBound(to: sockaddr.self), &size)
        }
        let family = Int32(Netlink.number(bytes[..<2]))
        guard result == 0, family == AF_INET || family == AF_INET6 else { return nil }
        let address = IPAddress(bytes: Array(bytes[family == AF_INET ? 4..<8 : 8..<24]))
        return address.map { ($0, Int(bytes[2]) << 8 | Int(bytes[3])) }
    }
}

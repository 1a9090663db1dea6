internal import Core
internal import Glibc
internal import Linux

/// One ICMP echo request to a neighbour, with the socket that waits for the reply. No call blocks.
///
/// The kernel gives a connected raw socket only its peer's packets, so that nobody else's can crowd out the reply.
struct EchoRequest {
    private let socket: Descriptor

    /// Sends the request. One that the kernel cannot send is never answered.
    init(to address: IPAddress) throws(SyscallError) {
        let (domain, transport) = address.isIPv4 ? (AF_INET, IPPROTO_ICMP) : (AF_INET6, IPPROTO_ICMPV6)
        let type = Int32(SOCK_RAW.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
        let number = Glibc.socket(domain, type, Int32(transport))
        guard number >= 0 else { throw SyscallError(call: "socket", errno: errno) }
        self.socket = Descriptor(takingOwnership: number)
        // A node without pods lacks the address, and must not pass the request on to its default route.
        let (level, option) = address.isIPv4 ? (IPPROTO_IP, IP_TTL) : (IPPROTO_IPV6, IPV6_UNICAST_HOPS)
        var hops: Int32 = 1
        setsockopt(number, Int32(level), option, &hops, socklen_t(MemoryLayout<Int32>.size))
        // A `struct sockaddr_in` or `struct sockaddr_in6` without a port.
        var name = Netlink.bytes(UInt16(domain)) + [UInt8](repeating: 0, count: 26)
        name.replaceSubrange(address.isIPv4 ? 4..<8 : 8..<24, with: address.bytes)
        let result = name.withUnsafeBytes {
            connect(number, $0.baseAddress?.assumingMemoryBound(to: sockaddr.self), socklen_t($0.count))
        }
        guard result == 0 else { throw SyscallError(call: "connect", object: "\(address)", errno: errno) }
        // Type, code, checksum, identifier and sequence number. The kernel computes the checksum of ICMPv6.
        try? self.socket.writeAll(address.isIPv4 ? [8, 0, 0xF7, 0xFF, 0, 0, 0, 0] : [128, 0, 0, 0, 0, 0, 0, 0])
    }

    /// True if the peer has sent any ICMP message since the request.
    var isAnswered: Bool { recv(self.socket.number, nil, 0, Int32(MSG_PEEK)) >= 0 }
}

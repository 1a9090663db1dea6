internal import CLinux
package import Core
internal import Glibc

/// A virtual IP address that moves between the machines of one link.
///
/// It is added with a lifetime, so that the kernel removes it if the process that holds it is killed or stopped.
package struct FloatingAddress: Sendable {
    private let address: IPAddress
    private let link: HostLinks.Link

    /// The address on a link; nothing is changed yet.
    package init(_ address: IPAddress, on link: HostLinks.Link) {
        self.address = address
        self.link = link
    }

    /// Adds the address, or prolongs its lifetime. `HostLinks` knows it as floating by a lifetime of at most 30 s.
    package func hold(seconds: UInt32) throws(SyscallError) {
        // A deprecated IPv6 address is answered for, but not chosen as a source (RFC 6724 §5, rule 3).
        let preferred = self.address.isIPv4 ? seconds : 0
        // The preferred and the valid lifetime, and two times that only the kernel sets.
        let lifetime = Netlink.attribute(
            IFA_CACHEINFO,
            bytes: [preferred, seconds, 0, 0].flatMap { Netlink.bytes($0) }
        )
        try Netlink.change(.route, type: RTM_NEWADDR, flags: NLM_F_CREATE | NLM_F_REPLACE, self.message + lifetime)
    }

    /// Removes the address, if the link has it.
    package func release() throws(SyscallError) {
        do {
            try Netlink.change(.route, type: RTM_DELADDR, self.message)
        } catch {
            guard error.errno == EADDRNOTAVAIL else { throw error }
        }
    }

    /// Has neighbours update their caches: by a gratuitous ARP request (RFC 5227 §2.3), or by an unsolicited
    /// neighbour advertisement (RFC 4861 §7.2.6).
    package func announce(by socket: LinkSocket? = nil) throws(SyscallError) {
        guard let socket else { return try self.announce(by: LinkSocket(on: self.link)) }
        if self.address.isIPv4 {
            try socket.send(self.arpRequest, etherType: 0x0806, to: LinkSocket.broadcast)
        } else {
            try socket.send(self.advertisement, etherType: 0x86DD, to: [0x33, 0x33, 0, 0, 0, 1])
        }
    }

    private var arpRequest: [UInt8] {
        // Ethernet, IPv4, their address lengths, a request; then sender and target.
        let head: [UInt8] = [0, 1, 8, 0, 6, 4, 0, 1]
        return [head, self.link.mac, self.address.bytes, [0, 0, 0, 0, 0, 0], self.address.bytes].flatMap(\.self)
    }

    /// An IPv6 packet from the address to all nodes.
    private var advertisement: [UInt8] {
        let ends: [UInt8] = self.address.bytes + [0xFF, 2] + [UInt8](repeating: 0, count: 13) + [1]
        // Type, code, checksum and the flag Override; the target; the option with its link-layer address.
        let parts: [[UInt8]] = [[136, 0, 0, 0, 0x20, 0, 0, 0], self.address.bytes, [2, 1], self.link.mac]
        var message = parts.flatMap(\.self)
        let length = UInt8(clamping: message.count)
        // RFC 8200 §8.1: the checksum covers addresses, length and protocol as well.
        let covered: [UInt8] = ends + [0, length, 0, 58] + message
        var sum = covered.enumerated().reduce(0) { $0 + Int($1.element) << ($1.offset.isMultiple(of: 2) ? 8 : 0) }
        while sum > 0xFFFF { sum = sum & 0xFFFF + sum >> 16 }
        message.replaceSubrange(2..<4, with: Netlink.bytes((~UInt16(sum)).bigEndian))
        return [0x60, 0, 0, 0, 0, length, 58, 255] + ends + message
    }

    /// `struct ifaddrmsg` and IFA_LOCAL. As a /32 the address is never the source of the machine's own connections.
    private var message: [UInt8] {
        let tail = Netlink.bytes(self.link.index) + Netlink.attribute(IFA_LOCAL, bytes: self.address.bytes)
        guard !self.address.isIPv4 else { return [UInt8(AF_INET), 32, 0, 0] + tail }
        // Duplicate address detection is off, since the former holder may still answer.
        let flags = Netlink.attribute(IFA_FLAGS, UInt32(IFA_F_NODAD | IFA_F_NOPREFIXROUTE))
        return [UInt8(AF_INET6), 128, 0, 0] + tail + flags
    }
}

package import Core
internal import Glibc

/// An IPv4 address that moves between the machines of one link.
///
/// It is added with a lifetime, so that the kernel takes it away from a holder that was killed or stopped.
package struct FloatingAddress: Sendable {
    private let address: IPAddress
    private let link: HostLinks.Link

    /// The address on a link; nothing is changed yet.
    package init(_ address: IPAddress, on link: HostLinks.Link) {
        self.address = address
        self.link = link
    }

    /// Adds the address, or prolongs its lifetime.
    package func hold(seconds: UInt32) throws(SyscallError) {
        // IFA_CACHEINFO: the preferred and the valid lifetime, and two times that only the kernel sets.
        let lifetime = Netlink.attribute(6, bytes: [seconds, seconds, 0, 0].flatMap { Netlink.bytes($0) })
        // RTM_NEWADDR with NLM_F_CREATE and NLM_F_REPLACE.
        try Netlink.change(.route, type: 20, flags: 0x500, self.message + lifetime)
    }

    /// Removes the address, if the link has it.
    package func release() throws(SyscallError) {
        do {
            // RTM_DELADDR.
            try Netlink.change(.route, type: 21, self.message)
        } catch {
            guard error.errno == EADDRNOTAVAIL else { throw error }
        }
    }

    /// Broadcasts a gratuitous ARP request, by which neighbours update their caches (RFC 5227 §2.3).
    package func announce() throws(SyscallError) {
        let number = socket(AF_PACKET, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard number >= 0 else { throw SyscallError(call: "socket", object: "ARP", errno: errno) }
        defer { close(number) }
        // Ethernet, IPv4, their address lengths, a request; then sender and target.
        let head: [UInt8] = [0, 1, 8, 0, 6, 4, 0, 1]
        let packet = [head, self.link.mac, self.address.bytes, [0, 0, 0, 0, 0, 0], self.address.bytes].flatMap(\.self)
        // `struct sockaddr_ll`: ETH_P_ARP, to the broadcast address.
        let destination = [
            Netlink.bytes(UInt16(AF_PACKET)), [8, 6], Netlink.bytes(self.link.index),
            [0, 0, 0, 6, 255, 255, 255, 255, 255, 255, 0, 0],
        ].flatMap(\.self)
        let sent = destination.withUnsafeBytes { raw in
            let pointer = raw.baseAddress?.assumingMemoryBound(to: sockaddr.self)
            return sendto(number, packet, packet.count, 0, pointer, socklen_t(raw.count))
        }
        guard sent == packet.count else { throw SyscallError(call: "sendto", object: "ARP", errno: errno) }
    }

    /// `struct ifaddrmsg` and IFA_LOCAL. As a /32 the address is never the source of the machine's own connections.
    private var message: [UInt8] {
        [UInt8(AF_INET), 32, 0, 0] + Netlink.bytes(self.link.index) + Netlink.attribute(2, bytes: self.address.bytes)
    }
}

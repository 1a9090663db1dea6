package import Core
internal import Glibc

/// A route via a gateway in the main table. Its protocol number distinguishes it from the routes of other programs.
package struct HostRoute: Hashable, Sendable {
    /// The network that it leads to.
    package let destination: CIDR
    /// The next hop, a neighbour on one of the machine's links.
    package let gateway: IPAddress
    private let protocolNumber: UInt8

    private static let mainTable: UInt8 = 254

    /// Describes a route; nothing is changed yet.
    package init(to destination: CIDR, by gateway: IPAddress, protocolNumber: UInt8) {
        self.destination = destination.masked
        self.gateway = gateway
        self.protocolNumber = protocolNumber
    }

    /// The kernel's routes with a protocol number, of IPv4 and IPv6.
    package static func all(protocolNumber: UInt8) throws(SyscallError) -> [HostRoute] {
        // RTM_GETROUTE with `struct rtmsg`.
        try Netlink.ask(.route, type: 26, [UInt8](repeating: 0, count: 12)).compactMap { message in
            let head = Array(message.prefix(12))
            guard head.count == 12, head[4] == Self.mainTable, head[5] == protocolNumber else { return nil }
            let attributes = NetlinkAttributes(message.dropFirst(12))
            let address = { (type: UInt16) in
                attributes.first { $0.type == type }.flatMap { IPAddress(bytes: Array($0.value)) }
            }
            // RTA_DST and RTA_GATEWAY.
            guard let network = address(1), let destination = CIDR("\(network)/\(head[1])"), let gateway = address(5)
            else { return nil }
            return HostRoute(to: destination, by: gateway, protocolNumber: protocolNumber)
        }
    }

    /// Adds the route. Fails with EEXIST if there is one to the same destination, whoever made it.
    package func add() throws(SyscallError) {
        // RTM_NEWROUTE with NLM_F_CREATE and NLM_F_EXCL.
        try Netlink.change(.route, type: 24, flags: 0x600, self.message)
    }

    /// Removes the route, if the kernel has it.
    package func remove() throws(SyscallError) {
        do {
            // RTM_DELROUTE.
            try Netlink.change(.route, type: 25, self.message)
        } catch {
            guard error.errno == ESRCH else { throw error }
        }
    }

    /// `struct rtmsg` of a unicast route, RTA_DST and RTA_GATEWAY.
    private var message: [UInt8] {
        let family = UInt8(self.destination.address.isIPv4 ? AF_INET : AF_INET6)
        let length = UInt8(clamping: self.destination.prefixLength)
        let head: [UInt8] = [family, length, 0, 0, Self.mainTable, self.protocolNumber, 0, 1, 0, 0, 0, 0]
        return head + Netlink.attribute(1, bytes: self.destination.address.bytes)
            + Netlink.attribute(5, bytes: self.gateway.bytes)
    }
}

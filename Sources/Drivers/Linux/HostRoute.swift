internal import CLinux
package import Core
internal import Glibc

/// A route via a gateway in the main table. Its protocol number distinguishes it from the routes of other programs.
package struct HostRoute: Hashable, Sendable {
    /// The network that it leads to.
    package let destination: CIDR
    /// The next hop, a neighbour on one of the machine's links.
    package let gateway: IPAddress
    private let protocolNumber: UInt8

    private static let mainTable = UInt8(RT_TABLE_MAIN.rawValue)

    /// Describes a route; nothing is changed yet.
    package init(to destination: CIDR, by gateway: IPAddress, protocolNumber: UInt8) {
        self.destination = destination.masked
        self.gateway = gateway
        self.protocolNumber = protocolNumber
    }

    /// The kernel's routes with a protocol number, of IPv4 and IPv6.
    package static func all(protocolNumber: UInt8) throws(SyscallError) -> [HostRoute] {
        let size = MemoryLayout<rtmsg>.size
        return try Netlink.ask(.route, type: RTM_GETROUTE, [UInt8](repeating: 0, count: size)).compactMap { message in
            let head = Array(message.prefix(size))
            guard head.count == size, head[4] == Self.mainTable, head[5] == protocolNumber else { return nil }
            let attributes = NetlinkAttributes(message.dropFirst(size))
            let address = { (type: rtattr_type_t) in attributes.value(type).flatMap { IPAddress(bytes: Array($0)) } }
            guard let network = address(RTA_DST), let destination = CIDR("\(network)/\(head[1])"),
                let gateway = address(RTA_GATEWAY)
            else { return nil }
            return HostRoute(to: destination, by: gateway, protocolNumber: protocolNumber)
        }
    }

    /// The networks that the unicast routes of all tables lead to, each with its route's protocol number and the index
    /// of its link, which is 0 for a route with several next hops. Default routes are left out.
    package static func destinations() throws(SyscallError) -> [(range: CIDR, protocolNumber: UInt8, link: UInt32)] {
        let size = MemoryLayout<rtmsg>.size
        return try Netlink.ask(.route, type: RTM_GETROUTE, [UInt8](repeating: 0, count: size)).compactMap { message in
            let head = Array(message.prefix(size))
            let attributes = NetlinkAttributes(message.dropFirst(size))
            guard head.count == size, head[7] == UInt8(RTN_UNICAST),
                let address = attributes.value(RTA_DST).flatMap({ IPAddress(bytes: Array($0)) }),
                let range = CIDR(address: address, prefixLength: Int(head[1]))
            else { return nil }
            return (range, head[5], attributes.value(RTA_OIF).map(Netlink.number) ?? 0)
        }
    }

    /// Adds the route. Fails with EEXIST if there is one to the same destination, whoever made it.
    package func add() throws(SyscallError) {
        try Netlink.change(.route, type: RTM_NEWROUTE, flags: NLM_F_CREATE | NLM_F_EXCL, self.message)
    }

    /// Removes the route, if the kernel has it.
    package func remove() throws(SyscallError) {
        do {
            try Netlink.change(.route, type: RTM_DELROUTE, self.message)
        } catch {
            guard error.errno == ESRCH else { throw error }
        }
    }

    /// The route's `struct rtmsg` and attributes.
    private var message: [UInt8] {
        let family = UInt8(self.destination.address.isIPv4 ? AF_INET : AF_INET6)
        let length = UInt8(clamping: self.destination.prefixLength)
        let scope = UInt8(RT_SCOPE_UNIVERSE.rawValue)
        let type = UInt8(RTN_UNICAST)
        let head: [UInt8] = [family, length, 0, 0, Self.mainTable, self.protocolNumber, scope, type, 0, 0, 0, 0]
        return head + Netlink.attribute(RTA_DST, bytes: self.destination.address.bytes)
            + Netlink.attribute(RTA_GATEWAY, bytes: self.gateway.bytes)
    }
}

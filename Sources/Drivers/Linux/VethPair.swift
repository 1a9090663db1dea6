internal import CLinux
package import Core
internal import Glibc

/// A veth(4) pair from a bridge of the host into a network namespace, made by rtnetlink(7). Its calls block.
package struct VethPair: Sendable {
    /// One end of the pair.
    package struct End: Sendable {
        package let name: String
        /// A random, locally administered unicast address. It is high, because a bridge may adopt the lowest.
        package let mac: [UInt8] = [0xFE] + (0..<5).map { _ in UInt8.random(in: 0...UInt8.max) }
    }

    /// The port of the bridge, with a random name.
    package let outer = End(name: "veth" + Hexadecimal.encode(word: .random(in: 0...UInt64.max)).prefix(8))
    /// The link in the namespace.
    package let inner: End
    private let namespace: String

    /// Names a link in the network namespace that a file holds; nothing is changed yet.
    package init(name: String, networkNamespace path: String) {
        self.inner = End(name: name)
        self.namespace = path
    }

    /// Makes the pair, as a port in hairpin mode, and gives the inner end its addresses and a default route through
    /// each gateway. After a failure, `remove` takes away what was made.
    package func make(on bridge: HostLinks.Link, mtu: UInt32?, addresses: [CIDR], gateways: [IPAddress]) throws {
        let host = try Netlink.Channel(.route)
        let pod = try Netlink.Channel(networkNamespace: self.namespace)
        try self.create(on: bridge, mtu: mtu, through: host)
        // A port needs no IPv6 of its own, and must never take routes from a pod. The kernel may lack IPv6.
        for (name, value) in [("accept_ra", "0"), ("disable_ipv6", "1")] {
            try? Files.write(Array(value.utf8), to: "/proc/sys/net/ipv6/conf/\(self.outer.name)/\(name)")
        }
        try? self.set("ipv6/conf/\(self.inner.name)/accept_dad", to: "0")
        if addresses.contains(where: { $0.family == .ipv6 }) {
            for name in ["lo", self.inner.name] { try self.set("ipv6/conf/\(name)/disable_ipv6", to: "0") }
        }
        let hairpin = Netlink.attribute(IFLA_INFO_SLAVE_DATA, bytes: Netlink.attribute(IFLA_BRPORT_MODE, bytes: [1]))
        let port = Self.link(self.outer, raises: true) + Netlink.attribute(IFLA_LINKINFO, bytes: hairpin)
        try host.submit(Netlink.message(type: RTM_NEWLINK, body: port))
        try pod.submit(Netlink.message(type: RTM_NEWLINK, body: Self.link(self.inner, raises: true)))
        let index = try Self.index(of: self.inner, through: pod)
        for address in addresses { try pod.submit(Self.addition(of: address, link: index)) }
        for gateway in gateways { try pod.submit(Self.defaultRoute(through: gateway, link: index)) }
        // Neighbours may remember an earlier owner of the address. Reading the port settles its carrier, so that it
        // forwards the gratuitous ARP request that setting the MAC address sends.
        _ = try Self.index(of: self.outer, through: host)
        try self.set("ipv4/conf/\(self.inner.name)/arp_notify", to: "1")
        let again = Self.link(self.inner) + Netlink.attribute(IFLA_ADDRESS, bytes: self.inner.mac)
        try pod.submit(Netlink.message(type: RTM_NEWLINK, body: again))
    }

    /// Deletes the inner end, whoever made it, and with it the outer one. A missing link is no error.
    package func remove() throws(SyscallError) {
        do throws(SyscallError) {
            let pod = try Netlink.Channel(networkNamespace: self.namespace)
            try pod.submit(Netlink.message(type: RTM_DELLINK, body: Self.link(self.inner)))
        } catch {
            guard error.errno == ENODEV else { throw error }
        }
    }

    private func create(on bridge: HostLinks.Link, mtu: UInt32?, through host: Netlink.Channel) throws {
        func described(_ end: End) -> [UInt8] {
            let size = mtu.map { Netlink.attribute(IFLA_MTU, $0) } ?? []
            return Self.link(end) + Netlink.attribute(IFLA_ADDRESS, bytes: end.mac) + size
        }
        let namespace = try Descriptor(path: self.namespace, .readOnly)
        defer { withExtendedLifetime(namespace) {} }
        let peer = described(self.inner) + Netlink.attribute(IFLA_NET_NS_FD, UInt32(namespace.number))
        let data = Netlink.attribute(IFLA_INFO_DATA, bytes: Netlink.attribute(VETH_INFO_PEER, bytes: peer))
        var body = described(self.outer) + Netlink.attribute(IFLA_MASTER, bridge.index)
        body += Netlink.attribute(IFLA_LINKINFO, bytes: Netlink.attribute(IFLA_INFO_KIND, "veth") + data)
        try host.submit(Netlink.message(type: RTM_NEWLINK, flags: NLM_F_CREATE | NLM_F_EXCL, body: body))
    }

    /// Writes a sysctl below `net` in the namespace.
    private func set(_ name: String, to value: String) throws {
        let path = "/proc/sys/net/" + name
        let number = try checked(martlet_open_parameter(self.namespace, path), call: "open", object: path)
        try Descriptor(takingOwnership: number).writeAll(Array(value.utf8))
    }

    // MARK: messages

    private static func bytes(of header: some BitwiseCopyable) -> [UInt8] { withUnsafeBytes(of: header) { Array($0) } }

    private static func family(of address: IPAddress) -> UInt8 { UInt8(address.isIPv4 ? AF_INET : AF_INET6) }

    private static func link(_ end: End, raises: Bool = false) -> [UInt8] {
        var header = ifinfomsg()
        if raises {
            header.ifi_flags = UInt32(IFF_UP)
            header.ifi_change = UInt32(IFF_UP)
        }
        return Self.bytes(of: header) + Netlink.attribute(IFLA_IFNAME, end.name)
    }

    private static func index(of end: End, through channel: Netlink.Channel) throws -> UInt32 {
        let answer = try channel.submit(Netlink.message(type: RTM_GETLINK, body: Self.link(end))).first ?? []
        return Netlink.number(answer.dropFirst(4).prefix(4))
    }

    private static func addition(of network: CIDR, link: UInt32) -> [UInt8] {
        var header = ifaddrmsg()
        header.ifa_family = Self.family(of: network.address)
        header.ifa_prefixlen = UInt8(network.prefixLength)
        header.ifa_index = link
        if network.family == .ipv6 { header.ifa_flags = UInt8(IFA_F_NODAD) }
        var body = Self.bytes(of: header) + Netlink.attribute(IFA_LOCAL, bytes: network.address.bytes)
        if network.family == .ipv4, let broadcast = network.address(at: (1 << network.hostBits) - 1) {
            body += Netlink.attribute(IFA_BROADCAST, bytes: broadcast.bytes)
        }
        return Netlink.message(type: RTM_NEWADDR, flags: NLM_F_CREATE | NLM_F_EXCL, body: body)
    }

    private static func defaultRoute(through gateway: IPAddress, link: UInt32) -> [UInt8] {
        var header = rtmsg()
        header.rtm_family = Self.family(of: gateway)
        header.rtm_table = UInt8(RT_TABLE_MAIN.rawValue)
        header.rtm_protocol = UInt8(RTPROT_BOOT)
        header.rtm_type = UInt8(RTN_UNICAST)
        let way = Netlink.attribute(RTA_GATEWAY, bytes: gateway.bytes) + Netlink.attribute(RTA_OIF, link)
        return Netlink.message(type: RTM_NEWROUTE, flags: NLM_F_CREATE | NLM_F_EXCL, body: Self.bytes(of: header) + way)
    }
}

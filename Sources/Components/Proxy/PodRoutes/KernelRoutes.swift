internal import CLinux
package import Core
internal import Glibc
internal import Linux

/// The pod routes that the kernel has now, read by rtnetlink(7): a check that finds nothing wrong starts no process.
package struct KernelRoutes {
    /// The protocol number of the routes to other nodes' pods.
    package static let podRouteProtocol = RoutePlan.routeProtocol

    private(set) var plan = RoutePlan()
    /// The networks that the machine reaches without a router.
    private(set) var connected: [CIDR] = []

    init(podRanges: [CIDR], tunnel name: String) throws {
        let tunnel = if_nametoindex(name)
        for podRange in podRanges {
            for route in try Self.routes(podRange.family) {
                guard let gateway = route.gateway else {
                    // RTPROT_RA marks a prefix that a router has advertised.
                    if [RTPROT_KERNEL, RTPROT_RA].contains(Int32(route.origin)) { self.connected.append(route.range) }
                    continue
                }
                guard route.origin == RoutePlan.routeProtocol, podRange.contains(route.range) else { continue }
                self.plan.routes[route.range] = .init(gateway: gateway, isTunnelled: route.link == tunnel)
            }
            guard tunnel != 0 else { continue }
            for (address, mac) in try Self.neighbours(on: tunnel, family: Self.number(podRange.family)) {
                self.plan.neighbours[address] = mac
            }
        }
        guard tunnel != 0 else { return }
        for (address, mac) in try Self.neighbours(on: tunnel, family: AF_BRIDGE) { self.plan.forwarding[mac] = address }
    }

    /// The networks of a family that are routed to a link.
    package static func destinations(_ family: IPFamily, link name: String) throws -> [CIDR] {
        let link = if_nametoindex(name)
        return try Self.routes(family).filter { $0.link == link }.map(\.range)
    }

    /// The source address of a VXLAN device's packets; nil if it has none, or is another kind of link.
    static func vxlanSource(link name: String) throws -> IPAddress? {
        let header = [UInt8](repeating: 0, count: MemoryLayout<ifinfomsg>.size)
        let request = header + Netlink.attribute(IFLA_IFNAME, name)
        let link = try Netlink.ask(.route, type: RTM_GETLINK, isDump: false, request).first ?? []
        let info = NetlinkAttributes(link.dropFirst(header.count)).nested(IFLA_LINKINFO)
        guard info?.text(IFLA_INFO_KIND) == "vxlan", let settings = info?.nested(IFLA_INFO_DATA) else { return nil }
        let source = settings.value(IFLA_VXLAN_LOCAL) ?? settings.value(IFLA_VXLAN_LOCAL6)
        return source.flatMap { IPAddress(bytes: Array($0)) }
    }

    private typealias Route = (range: CIDR, origin: UInt8, link: UInt32, gateway: IPAddress?)

    private static func routes(_ family: IPFamily) throws -> [Route] {
        try Self.dump(type: RTM_GETROUTE, family: Self.number(family)).compactMap { header, attributes in
            guard header[4] == RT_TABLE_MAIN.rawValue,
                let address = attributes[RTA_DST.netlinkValue].flatMap(IPAddress.init(bytes:)),
                let range = CIDR(address: address, prefixLength: Int(header[1])),
                let link = attributes[RTA_OIF.netlinkValue]
            else { return nil }
            let gateway = attributes[RTA_GATEWAY.netlinkValue].flatMap(IPAddress.init(bytes:))
            return (range, header[5], Netlink.number(link[...]), gateway)
        }
    }

    private static func number(_ family: IPFamily) -> Int32 { family == .ipv4 ? AF_INET : AF_INET6 }

    private static func neighbours(on link: UInt32, family: Int32) throws -> [(IPAddress, mac: String)] {
        try Self.dump(type: RTM_GETNEIGH, family: family).compactMap { header, attributes in
            guard Netlink.number(header[4..<8]) == link, header[8] & UInt8(NUD_PERMANENT) != 0,
                let mac = attributes[NDA_LLADDR.netlinkValue],
                let address = attributes[NDA_DST.netlinkValue].flatMap(IPAddress.init(bytes:))
            else { return nil }
            return (address, RoutePlan.text(mac: mac))
        }
    }

    /// `struct rtmsg` and `struct ndmsg` both have 12 bytes, and begin with the family.
    private static func dump(type: Int, family: Int32) throws -> [(header: [UInt8], [UInt16: [UInt8]])] {
        let request = [UInt8(family)] + [UInt8](repeating: 0, count: 11)
        return try Netlink.ask(.route, type: type, request).filter { $0.count >= 12 }.map { message in
            let attributes = NetlinkAttributes(message.dropFirst(12)).map { ($0.type, Array($0.value)) }
            return (Array(message.prefix(12)), Dictionary(attributes) { first, _ in first })
        }
    }
}

internal import Core
internal import Glibc
internal import Linux

/// The pod routes that the kernel has now, read by rtnetlink(7): a check that finds nothing wrong starts no process.
struct KernelRoutes {
    private(set) var plan = RoutePlan()
    /// The networks that the machine reaches without a router.
    private(set) var connected: [CIDR] = []

    init(podRange: CIDR, tunnel name: String) throws {
        let tunnel = if_nametoindex(name)
        // RTM_GETROUTE; RT_TABLE_MAIN; RTA_DST, RTA_OIF and RTA_GATEWAY; RTPROT_KERNEL.
        for (header, attributes) in try Self.dump(type: 26, family: AF_INET) where header[4] == 254 {
            guard let range = attributes[1].flatMap(IPAddress.init(bytes:)).flatMap({ CIDR("\($0)/\(header[1])") })
            else { continue }
            if header[5] == 2 { self.connected.append(range) }
            guard header[5] == RoutePlan.routeProtocol, podRange.contains(range), let link = attributes[4],
                let gateway = attributes[5].flatMap(IPAddress.init(bytes:))
            else { continue }
            self.plan.routes[range] = .init(gateway: gateway, isTunnelled: Netlink.number(link[...]) == tunnel)
        }
        guard tunnel != 0 else { return }
        for (address, mac) in try Self.neighbours(on: tunnel, family: AF_INET) { self.plan.neighbours[address] = mac }
        for (address, mac) in try Self.neighbours(on: tunnel, family: AF_BRIDGE) { self.plan.forwarding[mac] = address }
    }

    private static func neighbours(on link: UInt32, family: Int32) throws -> [(IPAddress, mac: String)] {
        // RTM_GETNEIGH; NUD_PERMANENT; NDA_DST and NDA_LLADDR.
        try Self.dump(type: 30, family: family).compactMap { header, attributes in
            guard Netlink.number(header[4..<8]) == link, header[8] & 0x80 != 0, let mac = attributes[2],
                let address = attributes[1].flatMap(IPAddress.init(bytes:))
            else { return nil }
            return (address, RoutePlan.text(mac: mac))
        }
    }

    /// `struct rtmsg` and `struct ndmsg` both have 12 bytes, and begin with the family.
    private static func dump(type: UInt16, family: Int32) throws -> [(header: [UInt8], [UInt16: [UInt8]])] {
        let request = [UInt8(family)] + [UInt8](repeating: 0, count: 11)
        return try Netlink.ask(.route, type: type, request).filter { $0.count >= 12 }.map { message in
            let attributes = NetlinkAttributes(message.dropFirst(12)).map { ($0.type, Array($0.value)) }
            return (Array(message.prefix(12)), Dictionary(attributes) { first, _ in first })
        }
    }
}

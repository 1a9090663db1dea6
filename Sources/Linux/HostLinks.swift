internal import Core
internal import Glibc

/// The machine's network links and its addresses of IPv4, as the kernel has them at this moment.
package struct HostLinks: Hashable, Sendable {
    /// One link.
    package struct Link: Hashable, Sendable {
        /// It is switched on.
        package var isUp: Bool
        /// The bridge that it is a port of.
        package var bridge: String?
        /// The maximum transmission unit, in bytes.
        package var mtu = 0
        /// Its IPv4 addresses.
        package var addresses: Set<String> = []
        var index: UInt32 = 0
        var mac: [UInt8] = []
    }

    /// By their names.
    package private(set) var links: [String: Link] = [:]
    /// The addresses that the machine has itself.
    package private(set) var addresses: Set<String> = []

    /// The link that has an address.
    package func link(withAddress address: String) -> Link? {
        self.links.values.first { $0.addresses.contains(address) }
    }

    /// Asks the kernel.
    package init() throws(SyscallError) {
        var names: [UInt32: String] = [:]
        var bridges: [String: UInt32] = [:]
        // RTM_GETLINK with `struct ifinfomsg`; IFLA_EXT_MASK says that nobody wants the statistics.
        let request = [UInt8](repeating: 0, count: 16) + Netlink.attribute(29, 1 << 3)
        for link in try Netlink.ask(.route, type: 18, request) {
            let attributes = NetlinkAttributes(link.dropFirst(16))
            // IFLA_IFNAME; IFF_UP; IFLA_MTU; IFLA_ADDRESS; IFLA_MASTER.
            guard let name = attributes.text(3) else { continue }
            let index = Netlink.number(link.dropFirst(4).prefix(4))
            names[index] = name
            self.links[name] = Link(isUp: Netlink.number(link.dropFirst(8).prefix(4)) & 1 != 0, index: index)
            self.links[name]?.mtu = attributes.first { $0.type == 4 }.map { Int(Netlink.number($0.value)) } ?? 0
            self.links[name]?.mac = attributes.first { $0.type == 1 }.map { Array($0.value) } ?? []
            bridges[name] = attributes.first { $0.type == 10 }.map { Netlink.number($0.value.prefix(4)) }
        }
        for (name, number) in bridges { self.links[name]?.bridge = names[number] }
        // RTM_GETADDR with `struct ifaddrmsg`; IFA_LOCAL.
        for address in try Netlink.ask(.route, type: 22, [UInt8(AF_INET)] + [UInt8](repeating: 0, count: 7)) {
            guard let local = NetlinkAttributes(address.dropFirst(8)).first(where: { $0.type == 2 }) else { continue }
            guard let own = IPAddress(bytes: Array(local.value))?.description else { continue }
            self.addresses.insert(own)
            if let name = names[Netlink.number(address.dropFirst(4).prefix(4))] {
                self.links[name]?.addresses.insert(own)
            }
        }
    }
}

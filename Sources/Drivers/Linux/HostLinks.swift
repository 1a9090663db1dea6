package import Core

/// The machine's network links and addresses, as the kernel has them at this moment. The link-local addresses of IPv6,
/// which every link has, are left out.
package struct HostLinks: Hashable, Sendable {
    /// One link.
    package struct Link: Hashable, Sendable {
        /// True if the link is administratively up (`IFF_UP`).
        package var isUp: Bool
        /// The bridge that it is a port of.
        package var bridge: String?
        /// The maximum transmission unit, in bytes.
        package var mtu = 0
        /// The link's IP addresses.
        package var addresses: Set<String> = []
        /// The link's IP addresses with their prefix lengths.
        package var networks: Set<CIDR> = []
        var index: UInt32 = 0
        var mac: [UInt8] = []
    }

    /// The links by name.
    package private(set) var links: [String: Link] = [:]
    /// The addresses that the machine has itself.
    package private(set) var addresses: Set<String> = []

    /// The link that has an address.
    package func link(withAddress address: String) -> Link? {
        self.links.values.first { $0.addresses.contains(address) }
    }

    /// Reads the links and addresses from the kernel.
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
        // RTM_GETADDR with `struct ifaddrmsg`.
        for message in try Netlink.ask(.route, type: 22, [UInt8](repeating: 0, count: 8)) {
            guard let network = Self.network(in: message) else { continue }
            self.addresses.insert(network.address.description)
            guard let name = names[Netlink.number(message.dropFirst(4).prefix(4))] else { continue }
            self.links[name]?.addresses.insert(network.address.description)
            self.links[name]?.networks.insert(network)
        }
    }

    private static func network(in message: ArraySlice<UInt8>) -> CIDR? {
        let attributes = NetlinkAttributes(message.dropFirst(8))
        // IFA_LOCAL; IPv6 has it only beside a peer's IFA_ADDRESS.
        guard let local = attributes.first(where: { $0.type == 2 }) ?? attributes.first(where: { $0.type == 1 }),
            let address = IPAddress(bytes: Array(local.value)), address.isIPv4 || address.specialRange != .linkLocal
        else { return nil }
        return CIDR(address: address, prefixLength: Int(Netlink.number(message.dropFirst().prefix(1))))
    }
}

internal import CLinux
package import Core
internal import Glibc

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
        /// The addresses that a `FloatingAddress` holds, known by their full prefix and their lifetime of seconds.
        package var floating: Set<IPAddress> = []
        /// The addresses that are likely to last, in the kernel's order. They are neither floating, secondary or
        /// temporary, nor tentative or deprecated.
        package var lasting: [IPAddress] = []
        /// The kernel's number for the link.
        package var index: UInt32 = 0
        /// The hardware address.
        package var mac: [UInt8] = []
    }

    private static let floatingSecondsMax: UInt32 = 30

    /// The links by name.
    package private(set) var links: [String: Link] = [:]
    /// The addresses that the machine has itself.
    package private(set) var addresses: Set<String> = []

    /// The link that has an address.
    package func link(withAddress address: String) -> Link? {
        self.links.values.first { $0.addresses.contains(address) }
    }

    /// Reads the links and addresses from the kernel.
    /// - Parameter wanted: the names of the only links to read, since a node has one for each pod; nil for all.
    package init(only wanted: [String]? = nil) throws(SyscallError) {
        var names: [UInt32: String] = [:]
        var bridges: [String: UInt32] = [:]
        for link in try Self.messages(ofLinks: wanted) {
            let attributes = NetlinkAttributes(link.dropFirst(MemoryLayout<ifinfomsg>.size))
            guard let name = attributes.text(IFLA_IFNAME) else { continue }
            let index = Netlink.number(link.dropFirst(4).prefix(4))
            names[index] = name
            let flags = Netlink.number(link.dropFirst(8).prefix(4))
            self.links[name] = Link(isUp: flags & UInt32(IFF_UP) != 0, index: index)
            self.links[name]?.mtu = attributes.value(IFLA_MTU).map { Int(Netlink.number($0)) } ?? 0
            self.links[name]?.mac = attributes.value(IFLA_ADDRESS).map { Array($0) } ?? []
            bridges[name] = attributes.value(IFLA_MASTER).map { Netlink.number($0.prefix(4)) }
        }
        for (name, number) in bridges { self.links[name]?.bridge = names[number] ?? Self.name(ofLink: number) }
        let addressRequest = [UInt8](repeating: 0, count: MemoryLayout<ifaddrmsg>.size)
        for message in try Netlink.ask(.route, type: RTM_GETADDR, addressRequest) {
            guard let network = Self.network(in: message) else { continue }
            self.addresses.insert(network.address.description)
            guard let name = names[Netlink.number(message.dropFirst(4).prefix(4))] else { continue }
            self.links[name]?.addresses.insert(network.address.description)
            self.links[name]?.networks.insert(network)
            let attributes = NetlinkAttributes(message.dropFirst(MemoryLayout<ifaddrmsg>.size))
            // The valid lifetime is the second number of `struct ifa_cacheinfo`.
            let seconds = attributes.value(IFA_CACHEINFO).map { Netlink.number($0.dropFirst(4).prefix(4)) } ?? .max
            let flags = Netlink.number(message.dropFirst(2).prefix(1))
            if network.hostBits == 0, seconds <= Self.floatingSecondsMax {
                self.links[name]?.floating.insert(network.address)
            } else if flags & UInt32(IFA_F_SECONDARY | IFA_F_TENTATIVE | IFA_F_DEPRECATED) == 0 {
                self.links[name]?.lasting.append(network.address)
            }
        }
    }

    private static func messages(ofLinks names: [String]?) throws(SyscallError) -> [ArraySlice<UInt8>] {
        let header = [UInt8](repeating: 0, count: MemoryLayout<ifinfomsg>.size)
        let request = header + Netlink.attribute(IFLA_EXT_MASK, UInt32(RTEXT_FILTER_SKIP_STATS))
        guard let names else { return try Netlink.ask(.route, type: RTM_GETLINK, request) }
        var messages: [ArraySlice<UInt8>] = []
        for name in names where (1..<Int(IF_NAMESIZE)).contains(name.utf8.count) {
            do throws(SyscallError) {
                let named = request + Netlink.attribute(IFLA_IFNAME, name)
                messages += try Netlink.ask(.route, type: RTM_GETLINK, isDump: false, named)
            } catch {
                guard error.errno == ENODEV else { throw error }
            }
        }
        return messages
    }

    private static func name(ofLink index: UInt32) -> String? {
        withUnsafeTemporaryAllocation(of: CChar.self, capacity: Int(IF_NAMESIZE)) { buffer in
            if_indextoname(index, buffer.baseAddress).map { String(cString: $0) }
        }
    }

    private static func network(in message: ArraySlice<UInt8>) -> CIDR? {
        let attributes = NetlinkAttributes(message.dropFirst(MemoryLayout<ifaddrmsg>.size))
        // IPv6 has IFA_LOCAL only beside a peer's IFA_ADDRESS.
        guard let local = attributes.value(IFA_LOCAL) ?? attributes.value(IFA_ADDRESS),
            let address = IPAddress(bytes: Array(local)), address.isIPv4 || address.specialRange != .linkLocal
        else { return nil }
        return CIDR(address: address, prefixLength: Int(Netlink.number(message.dropFirst().prefix(1))))
    }
}

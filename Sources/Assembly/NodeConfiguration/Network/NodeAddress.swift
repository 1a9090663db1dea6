internal import Core
internal import Glibc
internal import Linux

/// Finds the machine's own name and address.
package enum NodeAddress {
    /// IPv6 needs 1,280 bytes (RFC 8200 §5), and a tunnel between nodes takes up to 60 more.
    private static let ipv6MTUMin = 1340

    /// An address for documentation (RFC 5737, RFC 3849): no machine has it, so it is reached by the default route.
    static func elsewhere(_ family: IPFamily) -> IPAddress {
        IPAddress(number: family == .ipv4 ? 0xC000_0201 : 0x2001_0DB8 << 96 | 1, family: family)
    }

    /// The families of a new cluster: those in which the machine has an address and a default route, else IPv4.
    static func families() -> [IPFamily] {
        guard let address = Self.address(towards: Self.elsewhere(.ipv6)), IPv6Settings.problem == nil else {
            return [.ipv4]
        }
        guard Self.address(towards: Self.elsewhere(.ipv4)) != nil else { return [.ipv6] }
        let mtu = (try? HostLinks())?.link(withAddress: address.description)?.mtu ?? 0
        return mtu < Self.ipv6MTUMin ? [.ipv4] : [.ipv4, .ipv6]
    }

    /// Returns the machine's address of its first IP family, or 127.0.0.1 if it has none.
    package static func detect() -> String { Self.detect(Self.families()[0])?.description ?? "127.0.0.1" }

    /// Returns the source address of packets to other machines. Without a default route, returns `current` if the
    /// machine still has it, and else its first address outside `ranges`.
    package static func detect(_ family: IPFamily, keeping current: IPAddress? = nil, outside ranges: [CIDR] = [])
        -> IPAddress?
    {
        if let address = Self.address(towards: Self.elsewhere(family), keeping: current) { return address }
        let links = Self.hostLinks.filter(\.isUp)
        if let current, links.contains(where: { $0.addresses.contains(current.description) }) { return current }
        return Self.first(family, on: links, outside: ranges)
    }

    /// The machine's name, in lower case, as node names are.
    package static func hostName() -> String {
        var buffer = [UInt8](repeating: 0, count: 256)
        let result = buffer.withUnsafeMutableBytes { raw in
            raw.bindMemory(to: CChar.self).baseAddress.map { gethostname($0, raw.count - 1) } ?? -1
        }
        guard result == 0 else { return "localhost" }
        let name = String(decoding: buffer.prefix { $0 != 0 }, as: UTF8.self).lowercased()
        return name.isEmpty ? "localhost" : name
    }

    /// The source address of packets to an address, if pods and other machines can reach it.
    /// - Parameter current: the node's address, which needs no further look if the kernel chooses it.
    static func address(towards destination: IPAddress, keeping current: IPAddress? = nil) -> IPAddress? {
        guard let source = destination.localSource, source.isGlobalUnicast else { return nil }
        if source == current { return source }
        let links = Self.hostLinks
        if links.contains(where: { $0.addresses.contains(source.description) && !$0.floating.contains(source) }) {
            return source
        }
        // The kernel takes an address of Martlet's if the route's link has none, or only one of a smaller scope.
        return Self.first(destination.family, on: links.filter(\.isUp), outside: [])
    }

    /// Returns `wanted` if it is on the link that has `other`, and else that link's first address of the same family.
    static func address(like wanted: IPAddress, onLinkOf other: String) -> IPAddress? {
        guard let link = (try? HostLinks())?.link(withAddress: other) else { return nil }
        return link.addresses.contains(wanted.description) ? wanted : Self.first(wanted.family, on: [link], outside: [])
    }

    /// The links that no cluster has made, in the kernel's order.
    private static var hostLinks: [HostLinks.Link] {
        let links = (try? HostLinks())?.links ?? [:]
        return links.filter { name, _ in !["martlet", "mtunnel", "mnodes"].contains(where: name.hasPrefix) }
            .values.sorted { $0.index < $1.index }
    }

    private static func first(_ family: IPFamily, on links: [HostLinks.Link], outside ranges: [CIDR]) -> IPAddress? {
        links.flatMap(\.lasting).first { address in
            address.family == family && address.isGlobalUnicast && !ranges.contains { $0.contains(address) }
        }
    }

    /// True if one of the machine's links has the address.
    package static func isOnMachine(_ address: String?) -> Bool {
        address.flatMap { try? HostLinks().link(withAddress: $0) } != nil
    }
}

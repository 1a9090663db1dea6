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

    /// Returns the source address of packets to other machines. Without a default route, returns the machine's first
    /// global unicast address.
    static func detect(_ family: IPFamily) -> IPAddress? {
        if let address = Self.address(towards: Self.elsewhere(family)) { return address }
        let links = ((try? HostLinks())?.links ?? [:]).sorted { if_nametoindex($0.key) < if_nametoindex($1.key) }
        return links.flatMap { $0.value.networks.map(\.address).sorted { $0.number < $1.number } }
            .first { $0.family == family && $0.isGlobalUnicast }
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
    static func address(towards destination: IPAddress) -> IPAddress? {
        destination.localSource.flatMap { $0.isGlobalUnicast ? $0 : nil }
    }
}

internal import Glibc

/// An IPv4 or IPv6 address as a value: all texts of one address are equal.
///
/// Short forms (`127.1`) and leading zeros, which readers understand differently, are refused, as are zones (`%eth0`).
package struct IPAddress: Hashable, Sendable {
    private static let mappedPrefix: [UInt8] = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF]

    /// The address in network byte order: 4 bytes for IPv4, 16 for IPv6.
    package private(set) var bytes: [UInt8]

    /// Reads `192.0.2.1` or `2001:db8::1`; nil for anything else. An IPv4-mapped IPv6 address (`::ffff:127.0.0.1`)
    /// becomes the IPv4 address that connections to it reach.
    package init?(_ text: String) {
        guard let address = Self(keepingMapped: text) else { return nil }
        self = address.unmapped
    }

    /// Parses an address, keeping an IPv4-mapped address as IPv6.
    package init?(keepingMapped text: String) {
        // `inet_pton` would stop at a NUL byte and ignore the rest of the text.
        guard !text.utf8.contains(0) else { return nil }
        let (family, count) = text.utf8.contains(UInt8(ascii: ":")) ? (AF_INET6, 16) : (AF_INET, 4)
        self.bytes = [UInt8](repeating: 0, count: count)
        guard inet_pton(family, text, &self.bytes) == 1 else { return nil }
    }

    /// Takes bytes as they are; nil unless there are 4 or 16.
    package init?(bytes: [UInt8]) {
        guard bytes.count == 4 || bytes.count == 16 else { return nil }
        self.bytes = bytes
    }

    /// The IPv4 address with a number in host byte order.
    package init(ipv4Number number: UInt32) {
        self.bytes = withUnsafeBytes(of: number.bigEndian) { [UInt8]($0) }
    }

    /// The address of a family with a number; bits beyond the family's are dropped.
    package init(number: UInt128, family: IPFamily) {
        self.bytes = withUnsafeBytes(of: number.bigEndian) { [UInt8]($0.suffix(family.bits / 8)) }
    }

    /// The address as a number, by which those of one family are ordered.
    package var number: UInt128 { self.bytes.reduce(0) { $0 << 8 | UInt128($1) } }

    /// The address's family. An IPv4-mapped address that was not converted counts as IPv6.
    package var family: IPFamily { self.isIPv4 ? .ipv4 : .ipv6 }

    /// True for an IPv4 address.
    package var isIPv4: Bool { self.bytes.count == 4 }

    /// True for an IPv4-mapped IPv6 address (RFC 4291 §2.5.5.2).
    package var isMapped: Bool { self.bytes.starts(with: Self.mappedPrefix) }

    var unmapped: IPAddress {
        var address = self
        if self.isMapped { address.bytes.removeFirst(Self.mappedPrefix.count) }
        return address
    }

    /// The address with all bits after the prefix cleared.
    func masked(prefixLength: Int) -> IPAddress {
        var address = self
        for index in self.bytes.indices { address.bytes[index] &= ~(UInt8.max >> max(0, prefixLength - index * 8)) }
        return address
    }

    /// True for a unicast address that other machines may reach: not unspecified, loopback, link-local, multicast or
    /// broadcast.
    package var isGlobalUnicast: Bool {
        let bytes = self.unmapped.bytes
        let isMulticast = bytes.count == 4 ? bytes[0] & 0xF0 == 0xE0 : bytes[0] == 0xFF
        return self.specialRange == nil && !isMulticast && bytes != [255, 255, 255, 255]
    }

    /// Returns true for `localhost` and for a loopback address, but not for a DNS name such as `127.example.com`.
    package static func isLoopback(host: String) -> Bool {
        host == "localhost" || Self(host)?.specialRange == .loopback
    }

    /// A range of addresses whose meaning is local to a machine or its link.
    package enum SpecialRange: Sendable {
        case unspecified, loopback, linkLocal, linkLocalMulticast
    }

    /// The special range that contains the address; nil for an ordinary address.
    package var specialRange: SpecialRange? {
        let bytes = self.unmapped.bytes
        let first = bytes[0]
        let second = bytes[1]
        if bytes.allSatisfy({ $0 == 0 }) { return .unspecified }
        if bytes.count == 4 {
            if first == 127 { return .loopback }
            if (first, second) == (169, 254) { return .linkLocal }
            return bytes.starts(with: [224, 0, 0]) ? .linkLocalMulticast : nil
        }
        if bytes.dropLast().allSatisfy({ $0 == 0 }), bytes[15] == 1 { return .loopback }
        if first == 0xFE, second & 0xC0 == 0x80 { return .linkLocal }
        return first == 0xFF && second & 0x0F == 2 ? .linkLocalMulticast : nil
    }
}

extension IPAddress: CustomStringConvertible {
    /// The canonical text (RFC 5952), as Go writes it; `inet_ntop` would write `::1:2` as `::0.1.0.2`.
    package var description: String {
        if self.isIPv4 { return "\(self.bytes[0]).\(self.bytes[1]).\(self.bytes[2]).\(self.bytes[3])" }
        if self.isMapped { return "::ffff:\(self.unmapped)" }
        var groups: [String] = []
        // The first of the longest runs of two or more zero groups is left out.
        var gap = 0..<0
        var start = 0
        for index in 0..<8 {
            let group = UInt16(self.bytes[2 * index]) << 8 | UInt16(self.bytes[2 * index + 1])
            groups.append(String(group, radix: 16))
            if group != 0 { start = groups.count }
            if groups.count - start > max(1, gap.count) { gap = start..<groups.count }
        }
        if gap.isEmpty { return groups.joined(separator: ":") }
        return
            "\(groups[..<gap.lowerBound].joined(separator: ":"))::\(groups[gap.upperBound...].joined(separator: ":"))"
    }
}

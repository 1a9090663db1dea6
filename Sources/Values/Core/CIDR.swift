/// A range of IP addresses in CIDR notation (RFC 4632): `10.96.0.0/12`, `2001:db8::/32`.
package struct CIDR: Hashable, Sendable, CustomStringConvertible {
    /// The address as it was written: it may have host bits set, and may be IPv4-mapped.
    package private(set) var address: IPAddress
    /// The number of leading bits that all addresses of the range share.
    package let prefixLength: Int

    /// Creates the range that contains an address; nil if the prefix length is invalid for the address's family.
    package init?(address: IPAddress, prefixLength: Int) {
        guard (0...address.bytes.count * 8).contains(prefixLength) else { return nil }
        self.address = address
        self.prefixLength = prefixLength
    }

    /// Reads a range as Go's `net.ParseCIDR` does; nil for anything else.
    package init?(_ text: String) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, let address = IPAddress(keepingMapped: String(parts[0])),
            parts[1].first?.isNumber == true, let length = Int(parts[1])
        else { return nil }
        self.init(address: address, prefixLength: length)
    }

    /// Reads a range as Go's `netip.ParsePrefix` does, which refuses leading zeros in the length as well.
    package init?(strict text: String) {
        guard let range = Self(text), text.hasSuffix("/\(range.prefixLength)") else { return nil }
        self = range
    }

    /// Reads a range of either family that has no host bits set and is not IPv4-mapped.
    package init?(network text: String) {
        guard let range = Self(text), !range.address.isMapped, range == range.masked else { return nil }
        self = range
    }

    /// Parses an entry of an allow list: a CIDR or a single address. IPv4-mapped addresses become IPv4.
    package init?(addressOrRange text: String) {
        let range = Self(text)
        guard let address = range?.address.unmapped ?? IPAddress(text) else { return nil }
        self.init(address: address, prefixLength: range?.prefixLength ?? address.bytes.count * 8)
    }

    package var description: String { "\(self.address)/\(self.prefixLength)" }

    /// The range with its host bits cleared.
    package var masked: CIDR {
        var range = self
        range.address = self.address.masked(prefixLength: self.prefixLength)
        return range
    }

    /// Returns true if the range contains the address; always false for the other IP family.
    package func contains(_ address: IPAddress) -> Bool {
        let own = self.address.bytes
        let other = address.bytes
        let (whole, rest) = self.prefixLength.quotientAndRemainder(dividingBy: 8)
        guard own.count == other.count, own.prefix(whole) == other.prefix(whole) else { return false }
        return rest == 0 || (own[whole] ^ other[whole]) >> UInt8(8 - rest) == 0
    }

    /// Returns true if `other` lies within this range or equals it.
    package func contains(_ other: CIDR) -> Bool {
        self.prefixLength <= other.prefixLength && self.contains(other.address)
    }

    /// Returns true if the ranges have an address in common.
    package func overlaps(_ other: CIDR) -> Bool { self.contains(other) || other.contains(self) }

    /// The family of its addresses.
    package var family: IPFamily { self.address.family }

    /// The number of address bits after the prefix.
    package var hostBits: Int { self.family.bits - self.prefixLength }

    // MARK: allocation

    /// Returns the address at offset `index` from the network address; nil if that is outside the range.
    package func address(at index: Int) -> IPAddress? {
        self.subnet(at: index, prefixLength: self.family.bits)?.address
    }

    /// The inverse of `address(at:)`; nil for an address outside the range, or too far into it for an `Int`.
    package func index(of address: IPAddress) -> Int? {
        self.contains(address) ? Int(exactly: address.number & self.hostMask) : nil
    }

    /// Returns the subnet number `index` (from 0) of those with `prefixLength`; nil if there is no such subnet.
    package func subnet(at index: Int, prefixLength: Int) -> CIDR? {
        guard (self.prefixLength...self.family.bits).contains(prefixLength), index >= 0,
            index >> (prefixLength - self.prefixLength) == 0
        else { return nil }
        let number = self.address.number & ~self.hostMask | UInt128(index) << (self.family.bits - prefixLength)
        return CIDR(address: IPAddress(number: number, family: self.family), prefixLength: prefixLength)
    }

    private var hostMask: UInt128 { ~(UInt128.max << self.hostBits) }
}

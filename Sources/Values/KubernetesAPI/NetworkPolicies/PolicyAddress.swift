/// An address of either family as a number: IPv4 is mapped (`::ffff:0:0/96`), so that one `RangeSet` holds blocks of
/// both. Ranges are half-open, and so leave out the last multicast address of IPv6.
package typealias PolicyAddress = UInt128

extension IPAddress {
    package var policyAddress: PolicyAddress { self.isIPv4 ? IPFamily.mapped.lowerBound + self.number : self.number }
}

extension CIDR {
    /// The range's addresses. An IPv6 block contains no IPv4 addresses, even if it is `::/0`.
    package var policyAddresses: RangeSet<PolicyAddress> {
        let first = self.masked.address.policyAddress
        let last = first | ~(PolicyAddress.max << self.hostBits)
        return RangeSet(first..<(last == .max ? last : last + 1)).intersection(self.family.policyAddresses)
    }
}

extension IPFamily {
    fileprivate static let mapped: Range<PolicyAddress> = 0xFFFF << 32..<1 << 48

    package var policyAddresses: RangeSet<PolicyAddress> {
        self == .ipv4 ? RangeSet(Self.mapped) : RangeSet(0..<PolicyAddress.max).subtracting(RangeSet(Self.mapped))
    }

    package func includes(_ address: PolicyAddress) -> Bool { Self.mapped.contains(address) == (self == .ipv4) }
}

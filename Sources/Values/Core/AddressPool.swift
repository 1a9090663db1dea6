/// A pool of IP addresses of both families, as a sequence in the order in which its ranges were written.
///
/// Ranges are kept as their ends, so that an IPv6 network costs no more than one address.
package struct AddressPool: Hashable, Sendable, CustomStringConvertible {
    private struct Span: Hashable {
        let first: IPAddress
        let last: IPAddress
    }

    private var spans: [Span] = []

    /// Reads addresses, CIDRs (all their addresses) and ranges (`192.0.2.10-192.0.2.20`); nil unless all are unicast.
    package init?(_ entries: [String]) {
        for entry in entries {
            guard let span = Self.span(entry), span.first.isIPv4 == span.last.isIPv4,
                span.first.number <= span.last.number,
                span.first.isGlobalUnicast, span.last.isGlobalUnicast
            else { return nil }
            self.spans.append(span)
        }
    }

    private static func span(_ text: String) -> Span? {
        if let range = CIDR(addressOrRange: text)?.masked {
            let last = range.address.number | ~(UInt128.max << range.hostBits)
            return Span(first: range.address, last: IPAddress(number: last, family: range.family))
        }
        let ends = text.split(separator: "-", omittingEmptySubsequences: false).map { IPAddress(String($0)) }
        guard ends.count == 2, let first = ends[0], let last = ends[1] else { return nil }
        return Span(first: first, last: last)
    }

    /// The ranges, separated by commas.
    package var description: String {
        self.spans.map { $0.first == $0.last ? "\($0.first)" : "\($0.first)-\($0.last)" }.joined(separator: ",")
    }

    /// Returns true if the pool contains the address.
    package func contains(_ address: IPAddress) -> Bool {
        self.spans.contains {
            $0.first.isIPv4 == address.isIPv4 && ($0.first.number...$0.last.number).contains(address.number)
        }
    }

    /// Returns true if the pool and the network have an address in common.
    package func overlaps(_ network: CIDR) -> Bool {
        self.contains(network.masked.address) || self.spans.contains { network.contains($0.first) }
    }

    /// Returns the addresses of one family as a lazy sequence.
    package func addresses(isIPv4: Bool) -> some Sequence<IPAddress> {
        self.spans.filter { $0.first.isIPv4 == isIPv4 }.lazy.flatMap { span in
            (span.first.number...span.last.number).lazy.map { IPAddress(number: $0, family: span.first.family) }
        }
    }
}

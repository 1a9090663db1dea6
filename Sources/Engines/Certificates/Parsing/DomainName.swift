/// The syntax of domain names in certificates. It is far looser than that of DNS, as certificates in use are.
enum DomainName {
    /// True for the empty name, and for labels of visible ASCII between dots.
    static func isValid(_ name: some StringProtocol) -> Bool {
        name.isEmpty
            || Self.labels(of: name).allSatisfy { !$0.isEmpty && $0.allSatisfy { $0 > 0x20 && $0 < 0x7F } }
    }

    /// The same for a name constraint, which may begin with a dot.
    static func isValid(constraint: String) -> Bool {
        constraint != "." && Self.isValid(constraint.trimmingPrefix("."))
    }

    /// True for a name to which wildcards and the final dot apply: letters, digits, underscores and inner hyphens.
    static func isHostName(_ name: some StringProtocol) -> Bool {
        Self.labels(of: name).allSatisfy { label in
            !label.isEmpty && label.first != UInt8(ascii: "-")
                && label.allSatisfy { $0.isLetterOrDigit || "-_".utf8.contains($0) }
        }
    }

    /// Returns a name with its ASCII letters in lower case. Unicode's rules would make a "k" of the Kelvin sign.
    static func folded(_ name: some StringProtocol) -> String {
        String(decoding: name.utf8.map { $0.isLetter ? $0 | 0x20 : $0 }, as: UTF8.self)
    }

    private static func labels(of name: some StringProtocol) -> [ArraySlice<UInt8>] {
        Array(name.utf8).split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
    }
}

extension UInt8 {
    var isLetter: Bool { (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(self | 0x20) }
    var isDigit: Bool { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(self) }
    var isLetterOrDigit: Bool { self.isLetter || self.isDigit }
}

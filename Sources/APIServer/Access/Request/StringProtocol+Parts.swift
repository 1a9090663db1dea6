extension StringProtocol where UTF8View.SubSequence == Substring.UTF8View {
    /// Splits at an ASCII separator, byte by byte: parsing done for every request should avoid the grapheme breaking of
    /// `split`.
    func parts(
        by separator: UnicodeScalar,
        maxSplits: Int = .max,
        omittingEmptySubsequences: Bool = true
    ) -> [Substring] {
        self.utf8
            .split(
                separator: UInt8(ascii: separator),
                maxSplits: maxSplits,
                omittingEmptySubsequences: omittingEmptySubsequences
            )
            .map { Substring($0) }
    }
}

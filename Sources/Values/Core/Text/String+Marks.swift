extension String {
    /// The maximum number of consecutive combining marks in untrusted text. Real text has at most 30 (Unicode Annex 15,
    /// §13).
    package static let marksInRowMax = 128

    /// True if the text has more than `marksInRowMax` combining marks in a row.
    ///
    /// The standard library normalizes a string to hash it, in time that is quadratic in the length of such a run. A
    /// server refuses such text as it arrives, so that it cannot reach a `Dictionary` or a `Set`, ours or a library's.
    package var hasTooManyMarks: Bool {
        // The first combining mark is U+0300, whose first byte is 0xCC.
        guard self.utf8.count > Self.marksInRowMax, self.withBytes({ $0.contains { $0 >= 0xCC } }) else { return false }
        var run = 0
        for scalar in self.unicodeScalars {
            switch scalar.properties.generalCategory {
            case .nonspacingMark, .spacingMark, .enclosingMark: run += 1
            default: run = 0
            }
            if run > Self.marksInRowMax { return true }
        }
        return false
    }
}

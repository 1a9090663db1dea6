/// Collects warnings that come from comparing the entries of a list pair by pair.
///
/// The number of pairs is the square of the list's length. Warnings are only advice and an answer carries few of them,
/// so the search stops at a limit.
struct PairwiseWarnings {
    private static let textsMax = 100
    private static let comparisonsMax = 100_000

    var texts: [String] = []
    private var comparisons = 0

    /// Adds the warning, if there is one, for each of the earlier entries, until a limit is reached.
    mutating func compare<Entry>(with earlier: [Entry], _ warning: (Entry) -> String?) {
        for entry in earlier {
            guard self.texts.count < Self.textsMax, self.comparisons < Self.comparisonsMax else { return }
            self.comparisons += 1
            if let text = warning(entry) { self.texts.append(text) }
        }
    }
}

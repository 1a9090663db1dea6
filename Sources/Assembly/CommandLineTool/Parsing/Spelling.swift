/// Guesses at what a mistyped name was meant to be.
enum Spelling {
    /// Returns the candidates that differ from a word by a typo or two, the closest first.
    static func similar(to word: String, among candidates: [String]) -> [String] {
        let wanted = Array(word.utf8.prefix(300))
        let byEdits = Dictionary(grouping: candidates.distinct) {
            Array($0.utf8.prefix(300)).difference(from: wanted).count
        }
        return byEdits[1, default: []] + byEdits[2, default: []]
    }
}

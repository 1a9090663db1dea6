/// Guesses at what a mistyped name was meant to be.
enum Spelling {
    /// Returns the candidates that differ from a word by a typo or two, the closest first.
    static func similar(to word: String, among candidates: [String]) -> [String] {
        let wanted = Array(word.utf8.prefix(300))
        func edits(_ name: String) -> Int { Array(name.utf8.prefix(300)).difference(from: wanted).count }
        return [1, 2].flatMap { count in candidates.distinct.filter { edits($0) == count } }
    }
}

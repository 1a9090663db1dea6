/// Guesses at what a mistyped name was meant to be.
package enum Spelling {
    /// The number of bytes of a name that are compared.
    private static let bytesMax = 300

    /// Returns the candidates that differ from a word by a typo or two, the closest first.
    package static func similar(to word: String, among candidates: [String]) -> [String] {
        let byEdits = Dictionary(grouping: candidates.distinct) { Self.edits(from: word, to: $0) }
        return byEdits[1, default: []] + byEdits[2, default: []]
    }

    /// Returns the candidate that is most like a dotted name, in any case; nil if none is much like it.
    package static func nearest(to word: String, among candidates: [String]) -> String? {
        let wanted = word.lowercased()
        let distances = candidates.sorted().map { (name: $0, edits: Self.edits(from: wanted, to: $0.lowercased())) }
        // A guess that shares little with the last part of the word would mislead.
        let last = wanted.utf8.prefix(Self.bytesMax).reversed().prefix { $0 != UInt8(ascii: ".") }.count
        return distances.filter { $0.edits <= max(4, last / 2) }.min { $0.edits < $1.edits }?.name
    }

    /// Returns the number of bytes to insert and to remove.
    private static func edits(from word: String, to other: String) -> Int {
        Array(other.utf8.prefix(Self.bytesMax)).difference(from: Array(word.utf8.prefix(Self.bytesMax))).count
    }
}

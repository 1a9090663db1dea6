/// A line of a Corefile, with the lines of the block that it opens: a server block, a plugin, or a plugin's option.
struct CorefileDirective: Equatable, Error {
    /// The error for unbalanced braces.
    struct Malformed: Error, Equatable {
        let line: Int
        let reason: String
    }

    /// The nesting limit: server block, plugin and option.
    private static let depthMax = 3

    let line: Int
    var words: [String] = []
    var block: [CorefileDirective] = []

    var name: String { self.words.first ?? "" }
    var arguments: [String] { Array(self.words.dropFirst()) }

    /// Returns a word without the quotes around it.
    static func unquoted(_ word: String) -> String {
        word.count > 1 && word.hasPrefix("\"") && word.hasSuffix("\"") ? String(word.dropFirst().dropLast()) : word
    }

    /// Reads the server blocks of a Corefile.
    static func all(in text: String) throws(Malformed) -> [CorefileDirective] {
        var open = [CorefileDirective(line: 0)]
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        for (number, line) in zip(1..., lines) {
            var current = CorefileDirective(line: number)
            for word in Self.words(of: line) {
                switch word {
                case "{":
                    guard !current.words.isEmpty, open.count <= Self.depthMax else {
                        throw Malformed(line: number, reason: "unexpected {")
                    }
                    open.append(current)
                    current.words = []
                case "}":
                    guard open.count > 1 else { throw Malformed(line: number, reason: "unexpected }") }
                    var closed = open.removeLast()
                    if !current.words.isEmpty { closed.block.append(current) }
                    open[open.count - 1].block.append(closed)
                    current.words = []
                default:
                    current.words.append(word)
                }
            }
            if !current.words.isEmpty { open[open.count - 1].block.append(current) }
        }
        guard open.count == 1 else { throw Malformed(line: open[open.count - 1].line, reason: "{ is never closed") }
        return open[0].block
    }

    /// The words before a comment. Quoted ones keep their quotes, so that they are never taken for braces.
    private static func words(of line: Substring) -> [String] {
        var words = [""]
        var isQuoted = false
        for character in line.codePoints {
            if character == "\"" { isQuoted.toggle() }
            if character == "#", !isQuoted { break }
            if character.isWhitespace, !isQuoted { words.append("") } else { words[words.count - 1].append(character) }
        }
        return words.filter { !$0.isEmpty }
    }
}

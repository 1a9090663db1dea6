internal import APIRules
internal import KubernetesAPI

/// Makes text from objects, which others may have written, safe to print.
package enum TerminalText {
    /// Blanks the characters with which an object's text could control the terminal, or reorder what it shows.
    package static func clean(_ text: String) -> String {
        text.unicodeScalars.map { [.control, .format].contains($0.properties.generalCategory) ? " " : String($0) }
            .joined()
    }

    /// Quotes a word for the shell, since parts of a command come from objects that others have written.
    package static func quoted(_ word: String) -> String {
        let isPlain =
            !word.isEmpty && word.utf8.allSatisfy { NameRules.isAlphanumeric($0) || "-_./=:,".utf8.contains($0) }
        return isPlain ? word : "'" + word.replacing("'", with: #"'\''"#) + "'"
    }
}

extension String {
    /// The text between two marks; nil if the first is missing.
    package func between(_ start: String, _ end: String) -> String? { self.cut(at: start).tail?.cut(at: end).head }
}

extension HumanDuration {
    /// Words the span between two times in seconds since the epoch. One that is negative counts as none.
    package static func text(from start: Int64, to end: Int64) -> String {
        Self.text(.seconds(max(0, end.minus(start))))
    }
}

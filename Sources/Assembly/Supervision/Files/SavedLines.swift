internal import Identity
internal import Linux

/// A list that is saved in a file with one entry per line, such as the peers that a node needs after a restart.
package struct SavedLines: Sendable {
    package let path: String

    package init(path: String) { self.path = path }

    package var lines: [String] { (Files.line(self.path) ?? "").split(separator: "\n").map(String.init) }

    /// Writes the list, unless the file already has this content.
    package func write(_ lines: [String]) throws {
        guard lines != self.lines else { return }
        try KeyFile.write(lines.map { $0 + "\n" }.joined(), to: self.path, mode: 0o600)
    }
}

internal import Identity
internal import Linux

/// A text file whose first line is the SHA-256 of the rest, so that damage is never taken for content.
package struct CheckedFile: Sendable {
    package let path: String

    package init(path: String) { self.path = path }

    /// The text; nil if the file is missing or damaged.
    package var text: String? {
        guard let whole = try? KeyFile.read(self.path) else { return nil }
        let text = String(whole.drop { $0 != "\n" }.dropFirst())
        return whole == Self.framed(text) ? text : nil
    }

    /// The lines of the `text`; none if there is no text.
    package var lines: [String] { (self.text ?? "").split(separator: "\n").map(String.init) }

    /// Writes the file for its owner alone, unless it has this text already.
    package func write(_ text: String) throws {
        guard text != self.text else { return }
        try KeyFile.write(Self.framed(text), to: self.path, mode: 0o600)
    }

    private static func framed(_ text: String) -> String { "# sha256 \(HashName.sha256(text))\n\(text)" }
}

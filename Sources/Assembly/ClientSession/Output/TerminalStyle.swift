internal import Linux

/// Colours and redrawing, which only a terminal gets. `NO_COLOR` turns the colours off.
package struct TerminalStyle {
    /// The graphic renditions of ECMA-48.
    package enum Rendition: Int {
        case bold = 1, faint
        case red = 31, green, yellow, blue, magenta, cyan
    }

    /// The style of standard output.
    package static let output = TerminalStyle(descriptor: 1)
    /// The style of standard error.
    package static let errors = TerminalStyle(descriptor: 2)
    static let eraseLine = "\r\u{1B}[K"
    /// The sequence that clears the screen.
    package static let eraseScreen = "\u{1B}[H\u{1B}[J"

    /// True if the stream can be redrawn.
    package let isLive: Bool
    private let hasColours: Bool

    private init(descriptor: Int32) {
        self.isLive = Terminal.isTerminal(descriptor) && CurrentProcess.environment("TERM") ?? "dumb" != "dumb"
        self.hasColours = self.isLive && CurrentProcess.environment("NO_COLOR") ?? "" == ""
    }

    /// Returns text in a rendition, or unchanged if the stream has no colours.
    package func paint(_ text: String, _ rendition: Rendition) -> String {
        self.hasColours ? "\u{1B}[\(rendition.rawValue)m\(text)\u{1B}[0m" : text
    }

    /// Returns text from an object without the characters with which it could control the terminal.
    package static func harmless(_ text: String) -> String {
        guard text.utf8.contains(where: { $0 == 0x1B || $0 == 0x0D }) else { return Self.withoutC1(text) }
        return Self.withoutC1(text.replacing("\u{1B}", with: "^[").replacing("\r", with: "\\r"))
    }

    /// Returns text with the C1 control characters (ECMA-48 §5.3) written as in JSON. Many terminals obey them as they
    /// do the sequences that begin with ESC.
    static func withoutC1(_ text: String) -> String {
        guard text.utf8.contains(0xC2) else { return text }
        return text.unicodeScalars.map {
            (0x80...0x9F).contains($0.value) ? "\\u00\(String($0.value, radix: 16))" : String($0)
        }.joined()
    }
}

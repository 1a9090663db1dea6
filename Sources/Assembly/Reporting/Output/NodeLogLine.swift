package import Core
internal import Documents

/// A line that was read from a node's log, in either format.
package struct NodeLogLine: Sendable {
    /// The whole line.
    package let text: String
    /// The time of the event. A line that another program wrote has that of the line before it, if there is one.
    package var time: Instant?
    /// The name of the level; empty for a line that another program wrote.
    package private(set) var level = ""
    /// The component; empty for a line that another program wrote.
    package private(set) var component = ""
    /// The message. In the text format it includes the fields.
    package private(set) var message: String

    package init(_ text: String) {
        self.text = text
        self.message = text
        guard let parts = Self.parts(of: text), let time = Self.time(parts[0]) else { return }
        self.time = time
        self.level = parts[1]
        self.component = parts[2]
        self.message = parts[3]
    }

    /// Reads an RFC 3339 time between the years 1970 and 2255.
    package static func time(_ text: String) -> Instant? {
        guard let time = TimeText.decode(text), (0..<9_000_000_000).contains(time.seconds) else { return nil }
        return Instant(nanosecondsSinceEpoch: time.seconds * 1_000_000_000 + Int64(time.nanoseconds))
    }

    private static func parts(of text: String) -> [String]? {
        if text.hasPrefix("{"), let json = try? JSONParser.parse(text) {
            return ["time", "level", "component", "message"].map { json[$0]?.string ?? "" }
        }
        let words = text.split(separator: " ", maxSplits: 3, omittingEmptySubsequences: false)
        guard words.count == 4, words[2].hasSuffix(":") else { return nil }
        return [words[0], words[1], words[2].dropLast(), words[3]].map { String($0) }
    }
}

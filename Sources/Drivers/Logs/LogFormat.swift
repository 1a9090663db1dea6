package import Core
package import Logging

/// The form of a log's lines. Each event is one line of bounded length, whatever its texts hold.
package enum LogFormat: String, CaseIterable, Sendable {
    /// `TIME LEVEL COMPONENT: MESSAGE KEY=VALUE...`, where a value is quoted as in JSON if it needs to be.
    case text
    /// An object with `time`, `level`, `component`, `message` and the fields, all of them strings.
    case json

    /// The number of bytes after which a message or a value is cut off.
    static let textBytesMax = 2000
    /// The number of bytes after which a line takes no further field.
    static let lineBytesMax = 8000

    /// Returns the line for an event, with its line feed. Fields are in the order of their keys, with the error last.
    package func line(
        time: Instant,
        level: Logger.Level,
        component: String,
        message: String,
        fields: [String: String]
    ) -> [UInt8] {
        let time = TimeText.encode(
            seconds: time.secondsSinceEpoch,
            nanoseconds: time.nanosecondOfSecond,
            fraction: .microseconds
        )
        var line: [UInt8]
        switch self {
        case .text:
            line = Array("\(time) \(level.rawValue) \(component): ".utf8) + Self.escaped(message, isQuoted: false)
        case .json:
            let head = #"{"time":"\#(time)","level":"\#(level.rawValue)","component":"\#(component)","message":"#
            line = Array(head.utf8) + Self.escaped(message, isQuoted: true)
        }
        let keys = fields.keys.filter { $0 != LogKey.error }.sorted() + [LogKey.error]
        for key in keys where line.count < Self.lineBytesMax || key == LogKey.error {
            guard let value = fields[key] else { continue }
            line += (self == .text ? " \(key)=" : #","\#(key)":"#).utf8
            line += Self.escaped(value, isQuoted: self == .json || !Self.isWord(value))
        }
        line += (self == .text ? "\n" : "}\n").utf8
        return line
    }

    private static func isWord(_ text: String) -> Bool {
        !text.isEmpty && text.utf8.allSatisfy { (0x21...0x7E).contains($0) && !#""\="#.utf8.contains($0) }
    }

    private static func escaped(_ text: String, isQuoted: Bool) -> [UInt8] {
        let quote = isQuoted ? [UInt8(ascii: "\"")] : []
        var bytes = quote
        for scalar in text.unicodeScalars {
            guard bytes.count < Self.textBytesMax else { return bytes + Array("...".utf8) + quote }
            switch scalar.value {
            case 0x0A:
                bytes += #"\n"#.utf8
            case 0x22, 0x5C:
                if isQuoted { bytes.append(0x5C) }
                bytes.append(UInt8(scalar.value))
            // Terminals obey control characters, and editors the marks for line breaks and for the writing direction.
            case 0..<0x20, 0x7F...0x9F, 0x2028...0x202E, 0x2066...0x2069:
                bytes += #"\u"#.utf8
                bytes += String(scalar.value + 0x10000, radix: 16).utf8.dropFirst()
            default:
                bytes += scalar.utf8
            }
        }
        return bytes + quote
    }
}

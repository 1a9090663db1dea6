internal import Core

/// The escaping of HAProxy's configuration. Every string of a routing table goes through one of these functions, so
/// that no table, whoever wrote it, can add a word or a line.
enum HAProxyText {
    /// A name of a host, a header field or a Service, fit for any place. Valid names stay as they are.
    static func name(_ text: String) -> String {
        let kept = text.utf8.map { Self.isPlain($0) ? $0 : UInt8(ascii: "_") }
        return kept.isEmpty ? "_" : String(decoding: kept, as: UTF8.self)
    }

    /// True if `name` leaves the text as it is.
    static func isName(_ text: String) -> Bool { Self.name(text) == text }

    /// A path as clients send it, without white space: fit for a key of a map file.
    static func path(_ text: String) -> String {
        PercentEncoding.encode(text, keeping: "/%!$&'()*+,;=:@[]|^")
    }

    /// One word that a log format, which is what the values of rules are, expands to the text itself.
    static func literal(_ text: String) -> String {
        let parts = text.utf8.filter { $0 >= 0x20 && $0 != 0x7F }.map { byte in
            if byte == UInt8(ascii: "%") { return "%%" }
            return Self.isPlain(byte) || byte == UInt8(ascii: "/")
                ? String(Unicode.Scalar(byte)) : "\\x" + Hexadecimal.encode([byte])
        }
        return parts.isEmpty ? "%[str()]" : parts.joined()
    }

    /// The end of an ACL that matches just these bytes.
    static func equals(_ text: String) -> String {
        text.isEmpty ? "-m len 0" : "-m bin " + Hexadecimal.encode(text.utf8)
    }

    private static func isPlain(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "a"..."z", "A"..."Z", "0"..."9", "-", "_", ".": true
        default: false
        }
    }
}

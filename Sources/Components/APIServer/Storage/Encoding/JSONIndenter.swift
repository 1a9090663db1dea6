/// Lays compact JSON out for people, two spaces a level, as Go's `json.Indent` does.
struct JSONIndenter {
    private var depth = 0
    private var isInString = false
    private var isEscaped = false
    private var previous: UInt8 = 0

    /// Indents a whole document.
    static func indent(_ json: [UInt8]) -> [UInt8] {
        var indenter = JSONIndenter()
        return indenter.indent(piece: json)
    }

    /// Indents the next piece of a document, wherever it was cut.
    mutating func indent(piece json: [UInt8]) -> [UInt8] {
        var out: [UInt8] = []
        out.reserveCapacity(json.count * 2)
        for byte in json {
            if self.isInString {
                out.append(byte)
                if self.isEscaped {
                    self.isEscaped = false
                } else if byte == UInt8(ascii: "\\") {
                    self.isEscaped = true
                } else if byte == UInt8(ascii: "\"") {
                    self.isInString = false
                }
                self.previous = byte
                continue
            }
            let wasOpening = self.previous == UInt8(ascii: "{") || self.previous == UInt8(ascii: "[")
            switch byte {
            case UInt8(ascii: "}"), UInt8(ascii: "]"):
                self.depth -= 1
                if !wasOpening { Self.newline(&out, self.depth) }
                out.append(byte)
            case UInt8(ascii: ","):
                out.append(byte)
                Self.newline(&out, self.depth)
            case UInt8(ascii: ":"):
                out.append(byte)
                out.append(UInt8(ascii: " "))
            case UInt8(ascii: "{"), UInt8(ascii: "["):
                if wasOpening { Self.newline(&out, self.depth) }
                out.append(byte)
                self.depth += 1
            case UInt8(ascii: " "), UInt8(ascii: "\n"), UInt8(ascii: "\t"), UInt8(ascii: "\r"):
                continue
            default:
                if wasOpening { Self.newline(&out, self.depth) }
                if byte == UInt8(ascii: "\"") { self.isInString = true }
                out.append(byte)
            }
            self.previous = byte
        }
        return out
    }

    private static func newline(_ out: inout [UInt8], _ depth: Int) {
        out.append(UInt8(ascii: "\n"))
        for _ in 0..<max(0, depth) * 2 { out.append(UInt8(ascii: " ")) }
    }
}

/// Keeps a custom object that is nested deeper than our parser reads, which kube-apiserver allows, from making its
/// whole list or watch unreadable.
enum DeepObjects {
    /// The name of a member that is true in an object that was cut.
    static let mark = " too deep"

    /// Returns JSON text in which such objects lack their deepest parts, and have the `mark`. They
    /// are then reported by name, and cannot be written back incomplete.
    /// - Parameter objectDepth: the depth of the objects in the text: 2 in a watch event, and 3 in a list.
    static func invalidated(in text: [UInt8], objectDepth: Int) -> [UInt8] {
        var result: [UInt8] = []
        var depth = 0
        var isInString = false
        var isEscaped = false
        var isCut = false
        for byte in text {
            let opens = !isInString && (byte == UInt8(ascii: "{") || byte == UInt8(ascii: "["))
            let closes = !isInString && (byte == UInt8(ascii: "}") || byte == UInt8(ascii: "]"))
            if byte == UInt8(ascii: "\""), !isEscaped { isInString.toggle() }
            isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
            if opens { depth += 1 }
            if opens, depth == JSONParser.depthMax + 1 {
                result += "null".utf8
                isCut = true
            } else if closes, isCut, depth == objectDepth {
                result += #","\#(Self.mark)":true"#.utf8
                isCut = false
            }
            if depth <= JSONParser.depthMax { result.append(byte) }
            if closes { depth -= 1 }
        }
        return result
    }
}

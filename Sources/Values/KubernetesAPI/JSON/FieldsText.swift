/// Recognizes the usual text of `fieldsV1` without parsing it. It is often the largest part of an object.
package enum FieldsText {
    private static let depthMax = 64
    private static var quote: UInt8 { UInt8(ascii: "\"") }
    private static var backslash: UInt8 { UInt8(ascii: "\\") }

    /// True only if the text is a JSON object that `JSONValue.encodedByName` would write with the same bytes. False
    /// says nothing: this knows only objects of objects, with ASCII keys in which nothing but quotes is escaped.
    package static func isCanonical(_ text: [UInt8]) -> Bool {
        text.withUnsafeBufferPointer { Self.endOfObject(at: 0, in: $0, depth: 0) == $0.count }
    }

    private static func endOfObject(at start: Int, in text: UnsafeBufferPointer<UInt8>, depth: Int) -> Int? {
        func has(_ mark: Unicode.Scalar, at index: Int) -> Bool {
            index < text.count && text[index] == UInt8(ascii: mark)
        }
        guard depth < Self.depthMax, has("{", at: start) else { return nil }
        if has("}", at: start + 1) { return start + 2 }
        var position = start + 1
        var last = start..<start
        while has("\"", at: position), let end = Self.endOfKey(at: position + 1, in: text) {
            let key = position + 1..<end
            guard text[last].lexicographicallyPrecedes(text[key], by: { Self.rank($0) < Self.rank($1) }),
                has(":", at: end + 1), let next = Self.endOfObject(at: end + 2, in: text, depth: depth + 1)
            else { return nil }
            guard has(",", at: next) else { return has("}", at: next) ? next + 1 : nil }
            position = next + 1
            last = key
        }
        return nil
    }

    /// An escaped quote is ordered as a quote.
    private static func rank(_ byte: UInt8) -> UInt8 { byte == Self.backslash ? Self.quote : byte }

    private static func endOfKey(at start: Int, in text: UnsafeBufferPointer<UInt8>) -> Int? {
        var index = start
        while index + 1 < text.count {
            switch text[index] {
            case Self.quote: return index
            case Self.backslash where text[index + 1] == Self.quote: index += 2
            case Self.backslash, 0..<0x20, 0x80...0xFF, UInt8(ascii: "<"), UInt8(ascii: ">"), UInt8(ascii: "&"):
                return nil
            default: index += 1
            }
        }
        return nil
    }
}

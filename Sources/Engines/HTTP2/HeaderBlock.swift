/// Operations on an HPACK-encoded header block (RFC 7541 §6) that read only the lengths of its strings.
enum HeaderBlock {
    /// The longest string that nghttp2 takes (its `NGHTTP2_HD_MAX_NV`).
    static let stringBytesMax = 65_536
    /// The placeholder for a longer name. Like the original, it is too large for the HPACK dynamic table, so the
    /// table is emptied just the same (§4.4).
    private static let substituteName = Self.string(of: Self.filler)
    /// The placeholder for a longer value. nghttp2 resets a stream whose `:path` does not begin with a slash.
    private static let substituteValue = Self.string(of: [UInt8(ascii: "/")] + Self.filler)
    private static let filler = [UInt8](repeating: UInt8(ascii: "a"), count: 8_192)

    /// Returns the block with its overlong strings replaced; nil if it has none or is malformed.
    static func cut(_ block: [UInt8]) -> [UInt8]? {
        var index = 0
        var copied = 0
        var result: [UInt8] = []
        while index < block.count {
            let byte = block[index]
            let (prefixBits, hasStrings) =
                switch byte {
                case 0x80...: (7, false)
                case 0x40..<0x80: (6, true)
                case 0x20..<0x40: (5, false)
                default: (4, true)
                }
            guard let name = Self.integer(in: block, &index, prefixBits) else { return nil }
            guard hasStrings else { continue }
            // Index 0 means that the name is not in a table, so it follows as a string too.
            for substitute in (name == 0 ? [Self.substituteName] : []) + [Self.substituteValue] {
                let start = index
                guard let length = Self.integer(in: block, &index, 7), length <= block.count - index else { return nil }
                index += length
                guard length > Self.stringBytesMax else { continue }
                result += block[copied..<start] + substitute
                copied = index
            }
        }
        return copied == 0 ? nil : result + block[copied...]
    }

    /// Reads an integer with a prefix of `prefixBits` bits (§5.1); nil if it is truncated or too large to be a length.
    private static func integer(in block: [UInt8], _ index: inout Int, _ prefixBits: Int) -> Int? {
        guard index < block.count else { return nil }
        let mask = 1 << prefixBits - 1
        var value = Int(block[index]) & mask
        index += 1
        guard value == mask else { return value }
        for shift in stride(from: 0, through: 28, by: 7) {
            guard index < block.count else { return nil }
            let byte = Int(block[index])
            index += 1
            value += (byte & 0x7F) << shift
            if byte & 0x80 == 0 { return value }
        }
        return nil
    }

    /// Encodes a string without Huffman coding (§5.2).
    private static func string(of bytes: [UInt8]) -> [UInt8] {
        var length = [UInt8(127)]
        var rest = bytes.count - 127
        while rest >= 128 {
            length.append(UInt8(rest & 0x7F | 0x80))
            rest >>= 7
        }
        return length + [UInt8(rest)] + bytes
    }
}

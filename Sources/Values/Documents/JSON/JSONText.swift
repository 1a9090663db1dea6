internal import Core

/// Texts as Go's encoding/json writes them, HTML characters escaped.
extension [UInt8] {
    /// Appends a text as a JSON string.
    package mutating func appendJSON(text: String) {
        var text = text
        text.withUTF8 { self.appendJSON(utf8: $0) }
    }

    /// Appends UTF-8 bytes as a JSON string.
    ///
    /// - Parameter utf8: a text without its quotes.
    package mutating func appendJSON(utf8: UnsafeBufferPointer<UInt8>) {
        self.append(UInt8(ascii: "\""))
        var clean = 0
        var index = utf8.isPlain ? utf8.count : utf8.plainCount(from: 0)
        while index < utf8.count {
            if let escape = Self.escape(at: index, of: utf8) {
                self.append(contentsOf: UnsafeBufferPointer(rebasing: utf8[clean..<index]))
                for byte in escape.text.utf8 { self.append(byte) }
                clean = index + escape.length
                index = clean
            } else {
                index += 1
            }
            index = utf8.plainCount(from: index)
        }
        self.append(contentsOf: UnsafeBufferPointer(rebasing: utf8[clean...]))
        self.append(UInt8(ascii: "\""))
    }

    /// Go's escape sequence for a byte that needs one; `length`: the number of bytes that it replaces.
    private static func escape(at index: Int, of utf8: UnsafeBufferPointer<UInt8>) -> (text: String, length: Int)? {
        let byte = utf8[index]
        switch byte {
        case UInt8(ascii: "\""): return ("\\\"", 1)
        case UInt8(ascii: "\\"): return ("\\\\", 1)
        case 8: return ("\\b", 1)
        case 12: return ("\\f", 1)
        case 10: return ("\\n", 1)
        case 13: return ("\\r", 1)
        case 9: return ("\\t", 1)
        case 0..<0x20, UInt8(ascii: "<"), UInt8(ascii: ">"), UInt8(ascii: "&"):
            return ("\\u00" + Hexadecimal.encode([byte]), 1)
        case 0xE2 where index + 2 < utf8.count && utf8[index + 1] == 0x80 && utf8[index + 2] & 0xFE == 0xA8:
            // U+2028 and U+2029 end a line in JavaScript.
            return (utf8[index + 2] == 0xA8 ? "\\u2028" : "\\u2029", 3)
        default: return nil
        }
    }
}

extension UnsafeBufferPointer<UInt8> {
    /// True if every byte is ASCII and needs no escaping in JSON, which is the usual case.
    @inlinable package var isPlain: Bool {
        guard self.count >= 8 else { return self.allSatisfy { $0 < 0x80 && !Self.isSpecial($0) } }
        guard self.count >= 16 else { return self.isPlainWord(at: 0) && self.isPlainWord(at: self.count - 8) }
        var special = self.specialBytes(at: self.count - 16)
        for block in 0..<self.count / 16 { special .|= self.specialBytes(at: block &* 16) }
        return special == SIMDMask(repeating: false)
    }

    /// Tests sixteen bytes together. Those beyond ASCII are negative; `"` and `&` differ in one bit, as do `<` and `>`.
    @inlinable @inline(__always)
    func specialBytes(at index: Int) -> SIMDMask<SIMD16<Int8>> {
        let bytes = UnsafeRawBufferPointer(self).loadUnaligned(fromByteOffset: index, as: SIMD16<Int8>.self)
        var special = bytes .< SIMD16<Int8>(repeating: 0x20)
        special .|= bytes .== SIMD16<Int8>(repeating: 0x5C)
        special .|= (bytes | SIMD16<Int8>(repeating: 4)) .== SIMD16<Int8>(repeating: 0x26)
        special .|= (bytes | SIMD16<Int8>(repeating: 2)) .== SIMD16<Int8>(repeating: 0x3E)
        return special
    }

    /// Finds the next byte that may need escaping in JSON.
    fileprivate func plainCount(from start: Int) -> Int {
        var index = start
        while index < self.count {
            while index + 8 <= self.count, self.isPlainWord(at: index) { index += 8 }
            // Check byte by byte: either these eight bytes are not all plain, or fewer than eight remain.
            for _ in 0..<Swift.min(8, self.count - index) {
                if Self.isSpecial(self[index]) { return index }
                index += 1
            }
        }
        return index
    }

    @inlinable static func isSpecial(_ byte: UInt8) -> Bool {
        switch byte {
        case 0..<0x20, UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "<"), UInt8(ascii: ">"), UInt8(ascii: "&"),
            0xE2:
            true
        default: false
        }
    }

    /// Tests eight bytes at once as one word. The arithmetic sets the highest bit of each plain byte.
    @inlinable @inline(__always)
    func isPlainWord(at index: Int) -> Bool {
        let word = UnsafeRawBufferPointer(self).loadUnaligned(fromByteOffset: index, as: UInt64.self)
        let ones: UInt64 = 0x0101_0101_0101_0101
        let tops = ones << 7
        func differs(_ word: UInt64, from byte: UInt8) -> UInt64 {
            ((word ^ (ones &* UInt64(byte))) | tops) &- ones
        }
        let isPrinted = (word | tops) &- (ones &* 0x20)
        let isUnquoted = differs(word, from: UInt8(ascii: "\"")) & differs(word, from: UInt8(ascii: "\\"))
        // "<" and ">" differ in one bit, which is set here.
        let isNoMark = differs(word, from: UInt8(ascii: "&")) & differs(word | (ones &* 2), from: UInt8(ascii: ">"))
        return isPrinted & isUnquoted & isNoMark & ~word & tops == tops
    }
}

/// Base64 (RFC 4648): padded as JSON carries bytes, unpadded as gRPC does, and base64url.
package enum Base64 {
    private static let alphabet = [UInt8](
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8
    )

    /// The two digits for each value of twelve bits, as they lie in memory.
    private static let digitPairs = (0..<4096).map { bits in
        UInt16(littleEndian: UInt16(Self.alphabet[bits >> 6]) | UInt16(Self.alphabet[bits & 63]) << 8)
    }
    /// The value of each byte as a digit; nil if it is none.
    private static let digitValues = (0...UInt8.max).map { Self.alphabet.firstIndex(of: $0).map { UInt8($0) } }

    /// The length of the padded text for a number of bytes.
    package static func encodedCount(_ count: Int) -> Int { (count + 2) / 3 * 4 }

    package static func encode(_ bytes: [UInt8]) -> String {
        let count = Self.encodedCount(bytes.count)
        return String(unsafeUninitializedCapacity: count) { text in
            bytes.withUnsafeBytes { Self.encode($0, into: UnsafeMutableRawBufferPointer(text)) }
            return count
        }
    }

    /// Writes the padded text to the start of a buffer, which must have room for `encodedCount` bytes.
    package static func encode(_ bytes: UnsafeRawBufferPointer, into text: UnsafeMutableRawBufferPointer) {
        let count = Self.encodedCount(bytes.count)
        precondition(text.count >= count, "the text fits into its buffer")
        Self.digitPairs.withUnsafeBufferPointer { pairs in
            func write(_ bits: Int, group: Int) {
                text.storeBytes(of: pairs[bits >> 12], toByteOffset: group &* 4, as: UInt16.self)
                text.storeBytes(of: pairs[bits & 0xFFF], toByteOffset: group &* 4 &+ 2, as: UInt16.self)
            }
            guard !bytes.isEmpty else { return }
            // Each group of three bytes but the last is read as a word, together with the byte after it.
            let last = count / 4 - 1
            for group in 0..<last {
                let word = UInt32(bigEndian: bytes.loadUnaligned(fromByteOffset: group &* 3, as: UInt32.self))
                write(Int(word >> 8), group: group)
            }
            let rest = bytes[(last * 3)...]
            let missing = 3 - rest.count
            write(rest.reduce(0) { $0 << 8 | Int($1) } << (8 * missing), group: last)
            for place in count - missing..<count { text[place] = UInt8(ascii: "=") }
        }
    }

    /// Decodes Base64, skipping line breaks as Go does. For invalid text, `bytes` is nil and `invalidAt` is the offset
    /// of the first invalid byte.
    package static func decode(_ text: String) -> (bytes: [UInt8]?, invalidAt: Int) {
        let input = Array(text.utf8)
        let values = Self.digitValues
        var invalidAt: Int?
        let bytes = [UInt8](unsafeUninitializedCapacity: input.count / 4 * 3) { out, filled in
            var buffer: UInt32 = 0
            var count = 0
            var padding = 0
            for index in input.indices {
                let byte = input[index]
                if padding == 0, let digit = values[Int(byte)] {
                    buffer = buffer << 6 | UInt32(digit)
                } else if byte == UInt8(ascii: "="), count >= 2 {
                    padding += 1
                    buffer <<= 6
                } else if byte == 0x0A || byte == 0x0D {
                    continue
                } else {
                    invalidAt = index
                    return
                }
                count += 1
                guard count == 4 else { continue }
                out[filled] = UInt8(truncatingIfNeeded: buffer >> 16)
                out[filled + 1] = UInt8(truncatingIfNeeded: buffer >> 8)
                out[filled + 2] = UInt8(truncatingIfNeeded: buffer)
                filled += 3 - padding
                count = 0
            }
            if count > 0 { invalidAt = input.count - 1 }
        }
        return (invalidAt == nil ? bytes : nil, invalidAt ?? 0)
    }

    /// Base64 without padding, as gRPC writes binary metadata.
    package static func encodeUnpadded(_ bytes: [UInt8]) -> String {
        String(Self.encode(bytes).prefix { $0 != "=" })
    }

    /// Decodes Base64 up to the padding, which may be missing; nil if the text is invalid.
    package static func decodeUnpadded(_ text: String) -> [UInt8]? {
        Self.decode(Self.padded(String(text.prefix { $0 != "=" }))).bytes
    }

    /// Base64url (RFC 4648 §5) without padding.
    package static func encodeURL(_ bytes: [UInt8]) -> String { Self.urlSafe(Self.encode(bytes)) }

    /// Rewrites Base64 as base64url without padding.
    package static func urlSafe(_ text: String) -> String {
        String(text.prefix { $0 != "=" }.map { $0 == "+" ? "-" : $0 == "/" ? "_" : $0 })
    }

    /// Decodes base64url, with or without padding; nil if the text is invalid.
    package static func decodeURL(_ text: Substring) -> [UInt8]? {
        let standard = text.utf8.map { byte in
            switch byte {
            case UInt8(ascii: "-"): UInt8(ascii: "+")
            case UInt8(ascii: "_"): UInt8(ascii: "/")
            default: byte
            }
        }
        return Self.decode(Self.padded(String(decoding: standard, as: UTF8.self))).bytes
    }

    private static func padded(_ text: String) -> String {
        text + String(repeating: "=", count: (4 - text.utf8.count % 4) % 4)
    }
}

/// Base64 (RFC 4648): padded as JSON carries bytes, unpadded as gRPC does, and base64url.
package enum Base64 {
    private static let alphabet = [UInt8](
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8
    )

    package static func encode(_ bytes: [UInt8]) -> String {
        let alphabet = Self.alphabet
        return String(unsafeUninitializedCapacity: (bytes.count + 2) / 3 * 4) { out in
            var count = 0
            var index = 0
            while index < bytes.count {
                let left = bytes.count - index
                let chunk =
                    Int(bytes[index]) << 16 | Int(left > 1 ? bytes[index + 1] : 0) << 8
                    | Int(left > 2 ? bytes[index + 2] : 0)
                out[count] = alphabet[chunk >> 18]
                out[count + 1] = alphabet[chunk >> 12 & 63]
                out[count + 2] = left > 1 ? alphabet[chunk >> 6 & 63] : UInt8(ascii: "=")
                out[count + 3] = left > 2 ? alphabet[chunk & 63] : UInt8(ascii: "=")
                count += 4
                index += 3
            }
            return count
        }
    }

    /// Decodes Base64, skipping line breaks as Go does. For invalid text, `bytes` is nil and `invalidAt` is the offset
    /// of the first invalid byte.
    package static func decode(_ text: String) -> (bytes: [UInt8]?, invalidAt: Int) {
        var out: [UInt8] = []
        var buffer: UInt32 = 0
        var count = 0
        var padding = 0
        let input = Array(text.utf8)
        out.reserveCapacity(input.count / 4 * 3)
        for index in input.indices {
            let byte = input[index]
            if byte == 0x0A || byte == 0x0D { continue }
            if byte == UInt8(ascii: "="), count % 4 >= 2 {
                padding += 1
                count += 1
                buffer <<= 6
            } else {
                guard padding == 0, let digit = Self.digit(byte) else { return (nil, index) }
                buffer = buffer << 6 | UInt32(digit)
                count += 1
            }
            guard count % 4 == 0 else { continue }
            out.append(UInt8(truncatingIfNeeded: buffer >> 16))
            if padding < 2 { out.append(UInt8(truncatingIfNeeded: buffer >> 8)) }
            if padding < 1 { out.append(UInt8(truncatingIfNeeded: buffer)) }
            buffer = 0
        }
        return count % 4 == 0 ? (out, 0) : (nil, input.count - 1)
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

    private static func digit(_ byte: UInt8) -> UInt8? {
        switch byte {
        case UInt8(ascii: "A")...UInt8(ascii: "Z"): byte - 65
        case UInt8(ascii: "a")...UInt8(ascii: "z"): byte - 71
        case UInt8(ascii: "0")...UInt8(ascii: "9"): byte + 4
        case UInt8(ascii: "+"): 62
        case UInt8(ascii: "/"): 63
        default: nil
        }
    }
}

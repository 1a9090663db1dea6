/// Base 16 (RFC 4648 §8), in lower case.
package enum Hexadecimal {
    private static let digits = Array("0123456789abcdef".utf8)

    /// Two digits for each byte.
    package static func encode(_ bytes: some Sequence<UInt8>) -> String {
        var text: [UInt8] = []
        for byte in bytes { text += [Self.digits[Int(byte >> 4)], Self.digits[Int(byte & 15)]] }
        return String(decoding: text, as: UTF8.self)
    }

    /// Sixteen digits, the most significant first.
    package static func encode(word: UInt64) -> String {
        withUnsafeBytes(of: word.bigEndian) { Self.encode($0) }
    }
}

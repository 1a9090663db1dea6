/// The text form of age's keys (BIP 173): a prefix, `1`, the bytes in base 32, and a checksum of six digits.
enum Bech32 {
    private static let alphabet = Array("qpzry9x8gf2tvdw0s3jn54khce6mua7l".utf8)
    private static let generator: [UInt32] = [0x3B6A_57B2, 0x2650_8E6D, 0x1EA1_19FA, 0x3D42_33DD, 0x2A14_62B3]
    private static let checksumDigits = 6

    /// - Parameter prefix: in lower case, as the result is.
    static func encode(_ bytes: [UInt8], prefix: String) -> String {
        let digits = Self.regroup(bytes, from: 8, to: 5)
        let sum = Self.checksum(prefix, digits + [UInt8](repeating: 0, count: Self.checksumDigits)) ^ 1
        let check = (0..<Self.checksumDigits).reversed().map { UInt8(sum >> (5 * $0) & 31) }
        return "\(prefix)1" + String(decoding: (digits + check).map { Self.alphabet[Int($0)] }, as: UTF8.self)
    }

    /// Returns nil unless the text is exactly what `encode` makes of some bytes.
    static func decode(_ text: String, prefix: String) -> [UInt8]? {
        let letters = text.utf8.dropFirst(prefix.utf8.count + 1).dropLast(Self.checksumDigits)
        let digits = letters.compactMap { Self.alphabet.firstIndex(of: $0) }.map { UInt8($0) }
        let bytes = Array(Self.regroup(digits, from: 5, to: 8).prefix(digits.count * 5 / 8))
        return Self.encode(bytes, prefix: prefix) == text ? bytes : nil
    }

    /// Cuts a string of bits into groups of another width. The last group is filled with zeros.
    private static func regroup(_ groups: [UInt8], from oldWidth: Int, to width: Int) -> [UInt8] {
        let bits = groups.flatMap { group in (0..<oldWidth).reversed().map { group >> $0 & 1 } }
        return stride(from: 0, to: bits.count, by: width).map { start in
            (start..<start + width).reduce(UInt8(0)) { $0 << 1 | ($1 < bits.count ? bits[$1] : 0) }
        }
    }

    private static func checksum(_ prefix: String, _ digits: [UInt8]) -> UInt32 {
        let high: [UInt8] = prefix.utf8.map { $0 >> 5 }
        let low: [UInt8] = prefix.utf8.map { $0 & 31 }
        var sum: UInt32 = 1
        for digit in high + [0] + low + digits {
            let top = sum >> 25
            sum = (sum & 0x1FF_FFFF) << 5 ^ UInt32(digit)
            for (bit, term) in Self.generator.enumerated() where top >> bit & 1 == 1 { sum ^= term }
        }
        return sum
    }
}

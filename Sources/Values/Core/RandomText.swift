/// Identifiers made of random numbers.
package enum RandomText {
    /// A random UUID (RFC 9562 §5.4).
    package static func uuid(using generator: inout some RandomNumberGenerator) -> String {
        let high = generator.next() & 0xFFFF_FFFF_FFFF_0FFF | 0x4000
        let low = generator.next() & 0x3FFF_FFFF_FFFF_FFFF | 0x8000_0000_0000_0000
        return String(unsafeUninitializedCapacity: 36) { text in
            var place = 0
            for (half, dashes) in [(high, [8, 13]), (low, [18, 23])] {
                for shift in stride(from: 60, through: 0, by: -4) {
                    if dashes.contains(place) {
                        text[place] = UInt8(ascii: "-")
                        place += 1
                    }
                    text[place] = Self.digits[Int(half >> UInt64(shift) & 15)]
                    place += 1
                }
            }
            return place
        }
    }

    /// Returns lowercase letters and digits from the system's secure generator. The default length holds 129 bits.
    package static func token(length: Int = 25) -> String {
        (0..<length).map { _ in String(Int.random(in: 0..<36), radix: 36) }.joined()
    }

    private static let digits = Array("0123456789abcdef".utf8)
}

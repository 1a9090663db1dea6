internal import Glibc

// Swift compares strings by Unicode canonical equivalence, so that the user "Kate" equals one whose name begins with
// the Kelvin sign. Kubernetes and the kernel compare bytes. The declarations in this folder take precedence over the
// standard library's in every target, also in synthesized `Equatable` and `Hashable` conformances. See Core's README.

extension String {
    /// True if both strings have the same UTF-8 bytes.
    @usableFromInline package static func == (left: String, right: String) -> Bool {
        if let one = left.shortWords, let other = right.shortWords { return one == other }
        return left.utf8.count == right.utf8.count && Self.order(left, right) == 0
    }

    @inlinable package static func != (left: String, right: String) -> Bool { !(left == right) }

    /// Orders strings by their UTF-8 bytes, as Go does.
    @usableFromInline package static func < (left: String, right: String) -> Bool {
        guard let one = left.shortWords, let other = right.shortWords else { return Self.order(left, right) < 0 }
        return one.0 == other.0 ? one.1.bigEndian < other.1.bigEndian : one.0.bigEndian < other.0.bigEndian
    }

    @inlinable package static func > (left: String, right: String) -> Bool { right < left }
    @inlinable package static func <= (left: String, right: String) -> Bool { !(right < left) }
    @inlinable package static func >= (left: String, right: String) -> Bool { !(left < right) }

    /// The two words of an ASCII string that is stored inline, as most names are: up to 15 bytes, zeros, and a last
    /// byte of 0xE0 plus their count. Nil for other strings. `ShortStringTests` holds Swift to this layout.
    @inlinable @inline(__always) package var shortWords: (UInt64, UInt64)? {
        let words = unsafeBitCast(self, to: (UInt64, UInt64).self)
        return words.1 >> 60 == 0xE ? words : nil
    }

    /// The same as `==`, but inlined, for loops that search by name.
    @inlinable @inline(__always) package func isSame(as other: String) -> Bool {
        guard let one = self.shortWords, let two = other.shortWords else { return self == other }
        return one.0 == two.0 && one.1 == two.1
    }

    @inline(never) private static func order(_ left: String, _ right: String) -> Int {
        var left = left
        var right = right
        return left.withUTF8 { left in
            right.withUTF8 { right in
                guard let one = left.baseAddress, let other = right.baseAddress else { return left.count - right.count }
                let order = memcmp(one, other, Swift.min(left.count, right.count))
                return order == 0 ? left.count - right.count : Int(order)
            }
        }
    }
}

extension StringProtocol {
    /// True if both strings have the same UTF-8 bytes.
    @inlinable package static func == (left: Self, right: some StringProtocol) -> Bool {
        left.hasSameBytes(as: right)
    }

    @inlinable package static func != (left: Self, right: some StringProtocol) -> Bool { !left.hasSameBytes(as: right) }

    /// Orders strings by their UTF-8 bytes, as Go does.
    @inlinable package static func < (left: Self, right: some StringProtocol) -> Bool {
        left.utf8.lexicographicallyPrecedes(right.utf8)
    }
}

// The cases of a `switch` match by bytes too.
extension String {
    @inlinable package static func ~= (pattern: String, value: String) -> Bool { pattern == value }
    @inlinable package static func ~= (pattern: String, value: Substring) -> Bool { pattern == value }
}

@inlinable package func ~= (pattern: String?, value: String?) -> Bool { pattern == value }

extension Hasher {
    /// Hashes a string's bytes. If its normal form were hashed, a client could send thousands of unequal strings with
    /// the same hash.
    @usableFromInline package mutating func combine(_ text: String) {
        var text = text
        text.withUTF8 { self.combine(bytes: UnsafeRawBufferPointer($0)) }
        // No UTF-8 holds this byte, so that ("ab", "c") and ("a", "bc") differ.
        self.combine(0xff as UInt8)
    }
}

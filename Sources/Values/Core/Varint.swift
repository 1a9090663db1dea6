/// The variable-length numbers of protobuf (unsigned LEB128): seven bits in each byte, the lowest first. The top bit is
/// set in all bytes but the last.
@usableFromInline package enum Varint {
    /// The size of a number's encoding in bytes, from 1 to 10.
    @inlinable @inline(__always) package static func size(of number: UInt64) -> Int {
        (UInt64.bitWidth - (number | 1).leadingZeroBitCount + 6) / 7
    }

    /// Reads the number at `position` and moves past it. `byte` gives the byte at a position before `end`.
    /// - Returns: nil if the number does not end before `end` or within ten bytes. Bits beyond the 64th are dropped.
    @inlinable @inline(__always)
    package static func read(at position: inout Int, end: Int, from byte: (Int) -> UInt8) -> UInt64? {
        // Most tags and lengths have one byte.
        if position < end, byte(position) < 0x80 {
            position += 1
            return UInt64(byte(position - 1))
        }
        var number: UInt64 = 0
        var shift: UInt64 = 0
        while position < end, shift < 64 {
            let next = byte(position)
            position += 1
            number |= UInt64(next & 0x7F) &<< shift
            if next < 0x80 { return number }
            shift += 7
        }
        return nil
    }

    /// Passes the bytes of a number's shortest encoding to `put`.
    @inlinable @inline(__always) package static func write(_ number: UInt64, to put: (UInt8) -> Void) {
        var rest = number
        while rest >= 0x80 {
            put(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        put(UInt8(truncatingIfNeeded: rest))
    }
}

extension [UInt8] {
    /// Appends a number as a `Varint`.
    @inlinable @inline(__always) package mutating func appendVarint(_ number: UInt64) {
        Varint.write(number) { self.append($0) }
    }
}

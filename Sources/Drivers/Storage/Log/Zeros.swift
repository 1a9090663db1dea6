internal import CLinux

/// Scans for zero bytes, with which new segments are filled.
enum Zeros {
    /// The position of the first non-zero byte; nil if there is none.
    static func end(in bytes: ArraySlice<UInt8>) -> Int? {
        let count = bytes.withUnsafeBytes { martlet_leading_zeros($0.baseAddress, $0.count) }
        return count == bytes.count ? nil : bytes.startIndex + count
    }

    /// True if all bytes are zero.
    static func fill(_ bytes: ArraySlice<UInt8>) -> Bool {
        self.end(in: bytes) == nil
    }
}

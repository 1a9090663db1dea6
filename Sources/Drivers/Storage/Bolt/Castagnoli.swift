/// An incremental CRC-32C.
package struct Castagnoli: Sendable {
    /// The checksum of all bytes so far.
    package private(set) var value: UInt32 = 0

    /// Creates the checksum of no bytes.
    package init() {}

    /// Adds bytes to the checksum.
    package mutating func update(_ bytes: [UInt8]) {
        self.value = Checksum.of(bytes[...], after: self.value)
    }

    /// Adds bytes to the checksum.
    package mutating func update(_ bytes: Span<UInt8>) {
        self.value = Checksum.of(bytes, after: self.value)
    }
}

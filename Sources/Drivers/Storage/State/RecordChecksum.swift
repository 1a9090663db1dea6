internal import CLinux
internal import MVCC

/// The checksum of a stored `RevisionRecord`: 24 bits derived from the CRC-32C of its revision and its other bytes. It
/// occupies three bytes that the record leaves unused, and is never 0.
///
/// It costs about 0.1 µs for each KiB that is read.
enum RecordChecksum {
    private static let place = 13..<16

    /// Writes the checksum into an otherwise complete record.
    static func seal(_ record: UnsafeMutableRawBufferPointer, at revision: Revision) {
        let sum = Self.sum(of: UnsafeRawBufferPointer(record), at: revision)
        record[Self.place.lowerBound] = UInt8(truncatingIfNeeded: sum >> 16)
        record[Self.place.lowerBound + 1] = UInt8(truncatingIfNeeded: sum >> 8)
        record[Self.place.lowerBound + 2] = UInt8(truncatingIfNeeded: sum)
    }

    /// True if a record's checksum matches.
    static func holds(for record: Span<UInt8>, at revision: Revision) -> Bool {
        guard record.count > RevisionRecord.headerSize else { return false }
        // Records are seldom in the CPU cache, and are too scattered for the hardware prefetcher.
        record.withUnsafeBytes { martlet_prefetch($0.baseAddress, $0.count) }
        let stored = record.bigEndian32(at: Self.place.lowerBound - 1) & 0xFF_FFFF
        return stored == record.withUnsafeBytes { Self.sum(of: $0, at: revision) }
    }

    private static func sum(of record: UnsafeRawBufferPointer, at revision: Revision) -> UInt32 {
        let number = Checksum.of(UInt64(bitPattern: revision.main), after: UInt32(bitPattern: revision.sub))
        let head = Checksum.of(UnsafeRawBufferPointer(rebasing: record[..<Self.place.lowerBound]), after: number)
        let sum = Checksum.of(UnsafeRawBufferPointer(rebasing: record[Self.place.upperBound...]), after: head)
        return max(1, (sum ^ sum >> 24) & 0xFF_FFFF)
    }
}

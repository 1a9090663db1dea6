internal import MVCC
package import Raft

/// The state's metadata beside keys and leases; stored as one value of five 8-byte big-endian integers.
///
/// The last one is the term, which never needs more than its low 4 bytes. Its high 4 bytes hold the CRC-32C of the rest
/// of the value.
package struct StateNumbers: Sendable {
    /// The newest revision; 1 when nothing was ever written.
    package var currentRevision: Int64 = 1
    /// The oldest revision that may be read; 0 when nothing was ever compacted.
    package var compactRevision: Int64 = 0
    /// The revision up to which compacted records have been removed.
    package var sweptRevision: Int64 = 0
    /// The last log entry that is applied.
    package var applied: (index: LogIndex, term: Term) = (.zero, Term(0))

    init() {}

    /// True if swept ≤ compacted ≤ current, and the revision has its least value or more.
    var isConsistent: Bool {
        self.sweptRevision <= self.compactRevision && self.compactRevision <= self.currentRevision
            && self.currentRevision >= 1
    }

    private static let size = 40
    private static let checksumPlace = 32..<36

    init?(_ bytes: Span<UInt8>) {
        guard bytes.count == Self.size else { return nil }
        let stored = bytes.bigEndian32(at: Self.checksumPlace.lowerBound)
        guard stored == Self.checksum(of: bytes) else { return nil }
        self.currentRevision = Int64(bitPattern: bytes.bigEndian64(at: 0))
        self.compactRevision = Int64(bitPattern: bytes.bigEndian64(at: 8))
        self.sweptRevision = Int64(bitPattern: bytes.bigEndian64(at: 16))
        self.applied = (
            LogIndex(bytes.bigEndian64(at: 24)), Term(UInt64(bytes.bigEndian32(at: Self.checksumPlace.upperBound)))
        )
        guard self.isConsistent else { return nil }
    }

    func encoded() -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(bigEndian: UInt64(bitPattern: self.currentRevision))
        bytes.append(bigEndian: UInt64(bitPattern: self.compactRevision))
        bytes.append(bigEndian: UInt64(bitPattern: self.sweptRevision))
        bytes.append(bigEndian: self.applied.index.rawValue)
        bytes.append(bigEndian: self.applied.term.rawValue)
        var checksum: [UInt8] = []
        checksum.append(bigEndian: Self.checksum(of: bytes.span))
        bytes.replaceSubrange(Self.checksumPlace, with: checksum)
        return bytes
    }

    private static func checksum(of bytes: Span<UInt8>) -> UInt32 {
        let head = Checksum.of(bytes.extracting(0..<Self.checksumPlace.lowerBound), after: 0)
        return max(1, Checksum.of(bytes.extracting(Self.checksumPlace.upperBound..<Self.size), after: head))
    }
}

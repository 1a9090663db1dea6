internal import MVCC

/// A stored lease. The key is its ID (8 bytes, big-endian). The value is its TTL in seconds (8 bytes), followed by the
/// TTL that remained at its last checkpoint (8 bytes) if that is less.
package struct StoredLease: Hashable, Sendable {
    /// The lease ID.
    package var id: Int64
    /// The granted TTL in seconds.
    package var timeToLive: Int64
    /// The seconds that remained at the last checkpoint; 0 means the full TTL.
    package var remaining: Int64

    init(id: Int64, timeToLive: Int64, remaining: Int64) {
        self.id = id
        self.timeToLive = timeToLive
        self.remaining = remaining
    }

    init(key: Span<UInt8>, value: Span<UInt8>) throws(MVCCError) {
        guard key.count == 8, value.count == 8 || value.count == 16 else {
            throw MVCCError(.corrupt, "a stored lease is corrupt")
        }
        self.id = Int64(bitPattern: key.bigEndian64(at: 0))
        self.timeToLive = Int64(bitPattern: value.bigEndian64(at: 0))
        self.remaining = value.count == 16 ? Int64(bitPattern: value.bigEndian64(at: 8)) : 0
    }

    /// Returns the stored value, without the ID.
    func encoded() -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(bigEndian: UInt64(bitPattern: self.timeToLive))
        if self.remaining != 0 { bytes.append(bigEndian: UInt64(bitPattern: self.remaining)) }
        return bytes
    }
}

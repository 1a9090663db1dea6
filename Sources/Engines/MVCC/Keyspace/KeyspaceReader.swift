/// A consistent view of what is stored: an index of keys, and a record of every change that is still kept.
package protocol KeyspaceReader {
    /// The newest revision; 1 when nothing was ever written.
    var currentRevision: Int64 { get }
    /// The oldest revision that may be read; 0 when nothing was ever compacted.
    var compactRevision: Int64 { get }

    /// Live key counts per block, so that counting needs no full scan; nil if unknown.
    var counts: KeyCounts? { get }

    /// Returns the key's index entry, which may be a tombstone; nil if there is none.
    func head(of key: [UInt8]) throws(MVCCError) -> KeyHead?

    /// Visits the states of the keys in the range, tombstones too, in key order, until `body` returns false.
    func visitHeads(
        in range: KeyRange,
        _ body: (Span<UInt8>, KeyHead) throws(MVCCError) -> Bool
    ) throws(MVCCError)

    /// Calls `body` with the stored form of the record at `revision`; returns nil if there is no such record.
    func withRecord<Result>(
        at revision: Revision,
        _ body: (Span<UInt8>) throws(MVCCError) -> Result
    ) throws(MVCCError) -> Result?

    /// Visits the stored records from `start` on in revision order, until `body` returns false. A damaged record is
    /// passed as empty bytes: a caller that does not need it can continue, and decoding it throws.
    func visitRecords(
        from start: Revision,
        _ body: (Revision, Span<UInt8>) throws(MVCCError) -> Bool
    ) throws(MVCCError)
}

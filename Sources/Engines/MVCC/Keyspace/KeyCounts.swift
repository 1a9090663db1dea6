internal import Core

/// Live key counts per block, so that a range is counted without a scan of its keys.
///
/// The stored `KeyHead`s are divided into blocks of consecutive keys. Each block has a start key, a number of heads,
/// and a number of heads that are not tombstones. A count adds up the blocks within the range and scans only the two at
/// its ends. This is a value type, so each view of the keyspace has its own counts.
package struct KeyCounts: Sendable {
    /// The number of heads in a new block.
    static let blockHeads: Int32 = 128
    /// The number of heads above which a block is split.
    static let blockHeadsMax: Int32 = 256

    /// The start key of each block; the first block starts before all keys.
    private var starts: [[UInt8]] = [[]]
    private var heads: [Int32] = [0]
    private var live: [Int32] = [0]

    /// The counts of a keyspace that is empty.
    package init() {}

    /// Counts all of a keyspace.
    package init(of space: some KeyspaceReader) throws(MVCCError) {
        let all = KeyRange(key: [], rangeEnd: [0])
        try space.visitHeads(in: all) { key, head throws(MVCCError) in
            if self.heads[self.heads.count - 1] == Self.blockHeads {
                self.starts.append(key.withUnsafeBufferPointer { Array($0) })
                self.heads.append(0)
                self.live.append(0)
            }
            self.heads[self.heads.count - 1] += 1
            if !head.isTombstone { self.live[self.live.count - 1] += 1 }
            return true
        }
    }

    /// The number of blocks.
    package var blockCount: Int { self.starts.count }

    // MARK: Changes

    /// Updates the counts after `head` was stored for a key in `space`. `old` is the head that it replaced, if any.
    package mutating func didSet(
        _ head: KeyHead,
        of key: [UInt8],
        replacing old: KeyHead?,
        in space: some KeyspaceReader
    ) throws(MVCCError) {
        let difference = (head.isTombstone ? 0 : 1) - (old?.isTombstone == false ? 1 : 0) as Int32
        // Replacing a live key changes no count. Even adding 0 would copy an array that other views share.
        guard difference != 0 || old == nil else { return }
        let block = self.block(of: key)
        self.live[block] += difference
        guard old == nil else { return }
        self.heads[block] += 1
        if self.heads[block] > Self.blockHeadsMax { try self.cut(block, in: space) }
    }

    /// Updates the counts after a key's tombstone was removed.
    package mutating func didRemove(_ key: [UInt8]) {
        let block = self.block(of: key)
        self.heads[block] -= 1
        // Without merging, keys that come and go would leave ever more blocks that are empty.
        guard block > 0, self.heads[block] + self.heads[block - 1] < Self.blockHeads / 2 else { return }
        self.heads[block - 1] += self.heads[block]
        self.live[block - 1] += self.live[block]
        self.starts.remove(at: block)
        self.heads.remove(at: block)
        self.live.remove(at: block)
    }

    /// Splits a block in two.
    private mutating func cut(_ block: Int, in space: some KeyspaceReader) throws(MVCCError) {
        let first = self.heads[block] / 2
        var middle: [UInt8] = []
        var seen: Int32 = 0
        var seenLive: Int32 = 0
        try space.visitHeads(in: self.range(of: block)) { key, head throws(MVCCError) in
            guard seen < first else {
                middle = key.withUnsafeBufferPointer { Array($0) }
                return false
            }
            seen += 1
            if !head.isTombstone { seenLive += 1 }
            return true
        }
        guard !middle.isEmpty else { throw MVCCError(.corrupt, "fewer keys are stored than were counted") }
        self.starts.insert(middle, at: block + 1)
        self.heads.insert(self.heads[block] - first, at: block + 1)
        self.live.insert(self.live[block] - seenLive, at: block + 1)
        self.heads[block] = first
        self.live[block] = seenLive
    }

    // MARK: Counting

    /// The number of live keys of the range in `space`, which these counts must describe.
    package func count(_ range: KeyRange, in space: some KeyspaceReader) throws(MVCCError) -> Int64 {
        guard !range.isEmpty else { return 0 }
        if case .single = range.end { return try Self.visit(range, in: space) }
        let first = self.block(of: range.start)
        // `last` is the block that contains the range's end, or one past the final block.
        let last = if case .before(let end) = range.end { self.block(of: end) } else { self.starts.count }
        if first == last { return try Self.visit(range, in: space) }
        var count: Int64 = 0
        var whole = first
        if self.starts[first] != range.start {
            let end = first + 1 == self.starts.count ? range.end : .before(self.starts[first + 1])
            count += try Self.visit(Self.range(range.start, end), in: space)
            whole += 1
        }
        count += self.live[whole..<max(whole, last)].reduce(0) { $0 + Int64($1) }
        if last < self.starts.count { count += try Self.visit(Self.range(self.starts[last], range.end), in: space) }
        return count
    }

    private static func visit(_ range: KeyRange, in space: some KeyspaceReader) throws(MVCCError) -> Int64 {
        var count: Int64 = 0
        try space.visitHeads(in: range) { _, head throws(MVCCError) in
            if !head.isTombstone { count += 1 }
            return true
        }
        return count
    }

    /// Returns the block that a key belongs to: the last one that starts at or before the key.
    private func block(of key: [UInt8]) -> Int {
        max(0, self.starts.partitionPoint { !key.lexicographicallyPrecedes($0) } - 1)
    }

    private func range(of block: Int) -> KeyRange {
        Self.range(self.starts[block], block + 1 < self.starts.count ? .before(self.starts[block + 1]) : .unbounded)
    }

    private static func range(_ start: [UInt8], _ end: KeyRange.End) -> KeyRange {
        var range = KeyRange(key: start)
        range.end = end
        return range
    }
}

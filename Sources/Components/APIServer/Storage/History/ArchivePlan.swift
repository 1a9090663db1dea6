internal import Core

/// Chooses the earlier versions that the `VersionArchive` keeps. It does no I/O.
///
/// No key gets more than its share. If all shares together are too large, the keys with the most bytes lose their
/// versions first, and keys that have been deleted lose them last. What a key loses is always its oldest versions, and
/// is remembered as one gap. If there are too many keys even for that, the archive begins later.
struct ArchivePlan: Sendable {
    /// A value that has been replaced or deleted.
    struct Version: Hashable, Sendable {
        /// The revisions at which its key had it.
        var revisions: Range<Int64>
        var bytes: Int64
        /// True if somebody has deleted the key. The end of a pod or a Job does not count.
        var isDeleted: Bool
    }

    /// The past of one key.
    struct Past: Sendable {
        /// The revisions at which the key's value is no longer known.
        fileprivate(set) var gap: Range<Int64>?
        /// The versions after the gap, with the oldest first.
        fileprivate(set) var versions: [Version] = []
        fileprivate var cost: Int64 = 0

        fileprivate var end: Int64 { self.versions.last?.revisions.upperBound ?? self.gap?.upperBound ?? 0 }
    }

    /// The size of a record in the store, apart from its key and value.
    private static let overheadBytes: Int64 = 192
    /// Each record takes a write, so their number is limited too.
    private static let recordsMax: Int64 = 10_000
    private static let sharesCount: Int64 = 16
    /// The copy of a larger value might not fit into one request to the store.
    private static let versionBytesMax: Int64 = 5 << 18

    /// The first revision that the archive covers.
    private(set) var start: Int64
    private(set) var keys: [[UInt8]: Past] = [:]
    private let bytesMax: Int64
    /// The cost of a gap for each key.
    private var keysCost: Int64 = 0

    init(start: Int64, bytesMax: Int64) {
        self.start = start
        self.bytesMax = bytesMax
    }

    /// The approximate size of the archive.
    var bytes: Int64 {
        self.keys.reduce(0) { sum, entry in
            let record = Int64(entry.key.count) + Self.overheadBytes
            return entry.value.versions.reduce(sum + record) { $0 + record + $1.bytes }
        }
    }

    /// Adds a version that is newer than all that the key has had.
    mutating func add(_ version: Version, of key: [UInt8]) {
        guard version.bytes <= Self.versionBytesMax else { return self.add(gap: version.revisions, of: key) }
        self.change(key, upTo: version.revisions.upperBound) { plan, past in
            past.versions.append(version)
            past.cost += plan.cost(of: version)
            // What a deletion has taken stays, however large it is.
            let exempt = version.isDeleted ? 1 : 0
            while past.cost > plan.bytesMax / Self.sharesCount, past.versions.count > exempt {
                plan.drop(past.versions[0].revisions, from: &past)
            }
        }
    }

    /// Adds revisions at which a key's value is unknown.
    mutating func add(gap: Range<Int64>, of key: [UInt8]) {
        self.change(key, upTo: gap.upperBound) { plan, past in plan.drop(gap, from: &past) }
    }

    /// Drops versions until the rest fits. Call it after the last addition.
    mutating func finish() {
        self.limitKeys()
        var cost = self.keys.values.reduce(self.keysCost) { $0 + $1.cost }
        let ranked = self.keys.map { key, past in
            (key: key, tier: past.versions.contains(where: \.isDeleted) ? 1 : 0, cost: past.cost)
        }
        let noisiestFirst = ranked.sorted {
            guard $0.tier == $1.tier else { return $0.tier < $1.tier }
            return $0.cost == $1.cost ? $0.key.lexicographicallyPrecedes($1.key) : $0.cost > $1.cost
        }
        for entry in noisiestFirst where cost > self.bytesMax {
            guard var past = self.keys[entry.key], let last = past.versions.last else { continue }
            self.drop(last.revisions, from: &past)
            self.keys[entry.key] = past
            cost -= entry.cost
        }
    }

    private func cost(of version: Version) -> Int64 {
        max(version.bytes + Self.overheadBytes, self.bytesMax / Self.recordsMax)
    }

    private func cost(of key: [UInt8]) -> Int64 {
        max(Int64(key.count) + Self.overheadBytes, self.bytesMax / Self.recordsMax / 2)
    }

    /// Changes the past of a key, unless that covers the revisions before `end` already.
    private mutating func change(_ key: [UInt8], upTo end: Int64, _ body: (Self, inout Past) -> Void) {
        guard end > max(self.start, self.keys[key]?.end ?? 0) else { return }
        if self.keys[key] == nil { self.keysCost += self.cost(of: key) }
        var past = self.keys.removeValue(forKey: key) ?? Past()
        body(self, &past)
        self.keys[key] = past
        // This bounds the memory of a plan, without sorting the keys at each addition.
        if self.keysCost > self.bytesMax { self.limitKeys() }
    }

    /// Widens the gap to some revisions, and to all versions before their end.
    private func drop(_ revisions: Range<Int64>, from past: inout Past) {
        let dropped = past.versions.prefix { $0.revisions.upperBound <= revisions.upperBound }
        let starts = [past.gap, dropped.first?.revisions].compactMap { $0?.lowerBound }
        past.gap = starts.reduce(revisions.lowerBound, min)..<revisions.upperBound
        past.cost -= dropped.reduce(0) { $0 + self.cost(of: $1) }
        past.versions = Array(past.versions.dropFirst(dropped.count))
    }

    /// Lets the archive begin so late that its keys take at most half of it.
    private mutating func limitKeys() {
        for (key, past) in self.keys.sorted(by: { $0.value.end < $1.value.end }) {
            guard self.keysCost > self.bytesMax / 2 || past.end <= self.start else { break }
            self.start = max(self.start, past.end)
            self.keysCost -= self.cost(of: key)
            self.keys[key] = nil
        }
    }
}

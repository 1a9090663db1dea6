internal import Core
internal import Store

/// Copies of earlier versions, by which the history reaches back beyond the store's compaction.
///
/// A store can only be compacted for all keys at once, so one key that is written all the time would end the history of
/// all others. Before the history's size forces a compaction, the versions that an `ArchivePlan` chooses are therefore
/// copied to keys of their own. They stay encrypted as they were. Each other version is covered by a gap.
///
///     /martlet/history-archive            START END BYTES
///     /martlet/history-gaps/KEY           FROM UNTIL
///     /martlet/history-copies/KEY%UNTIL   FROM UNTIL CREATE_REVISION VERSION IS_DELETED, a newline, and the value
struct VersionArchive: Sendable {
    /// The part of the history that is in the archive.
    struct Extent: Hashable, Sendable {
        /// From the end of these on, the store itself has all versions.
        var revisions: Range<Int64>
        var bytes: Int64
    }

    /// An earlier value of a key.
    struct Copy: Sendable {
        var version: ArchivePlan.Version
        var value: StoredValue
    }

    /// All records as they were at one revision, without the values.
    struct Index: Sendable {
        fileprivate var extent: StoredValue?
        fileprivate var gaps: [[UInt8]: (revisions: Range<Int64>, modRevision: Int64)] = [:]
        fileprivate var copies: [(key: [UInt8], version: ArchivePlan.Version)] = []

        /// True if the archive has a version that was replaced up to a revision.
        func hasCopy(replacedBy revision: Int64) -> Bool {
            self.copies.contains { $0.version.revisions.upperBound <= revision }
        }
    }

    /// Another API server has changed the archive meanwhile.
    struct Conflict: Error {}

    private static let extentKey = Array("/martlet/history-archive".utf8)
    private static let gapsPrefix = Array("/martlet/history-gaps".utf8)
    private static let copiesPrefix = Array("/martlet/history-copies".utf8)
    /// The length of what follows the key of a copy. No object's name has a percent sign.
    private static let suffixBytes = 17
    private static let newline = UInt8(ascii: "\n")

    /// The store below encryption.
    let store: any KeyValueStore

    // MARK: Reading

    /// Returns nil if there is no archive.
    func extent(at revision: Int64) async throws -> Extent? {
        guard let stored = try await self.store.get(Self.extentKey, revision: revision).value,
            let header = Header(stored.value, count: 1)
        else { return nil }
        return Extent(revisions: header.revisions, bytes: header.numbers[0])
    }

    /// Returns the revisions at which a key's value is unknown.
    func gap(of key: [UInt8], at revision: Int64) async throws -> Range<Int64>? {
        let stored = try await self.store.get(Self.gapsPrefix + key, revision: revision).value
        return stored.flatMap { Header($0.value, count: 0) }?.revisions
    }

    /// Returns the keys of a range whose values are unknown at any of some revisions.
    func keys(start: [UInt8], end: [UInt8], unknownIn revisions: ClosedRange<Int64>, at revision: Int64) async throws
        -> [[UInt8]]
    {
        var keys: [[UInt8]] = []
        try await self.store.visit(start: Self.gapsPrefix + start, end: Self.gapsPrefix + end, at: revision) { stored in
            guard Header(stored.value, count: 0)?.revisions.overlaps(revisions) == true else { return }
            keys.append(Array(stored.key.dropFirst(Self.gapsPrefix.count)))
        }
        return keys
    }

    /// Returns the first copy of a key that was replaced at one of some revisions.
    func firstCopy(of key: [UInt8], replacedIn revisions: ClosedRange<Int64>, at revision: Int64) async throws -> Copy?
    {
        let start = Self.key(ofCopy: key, until: revisions.lowerBound)
        let end = Self.key(ofCopy: key, until: revisions.upperBound) + [0]
        let page = try await self.store.list(start: start, end: end, limit: 1, revision: revision)
        return page.values.first.flatMap(Self.copy)
    }

    /// Passes over the copies of a range of keys. Those of one key come in the order of their revisions.
    func visitCopies(start: [UInt8], end: [UInt8], at revision: Int64, _ body: (Copy) -> Void) async throws {
        // A range that ends just after a key must include the suffixes of that key's copies.
        let last = end.last == 0 ? end.dropLast() + [0xFF] : end
        try await self.store.visit(start: Self.copiesPrefix + start, end: Self.copiesPrefix + last, at: revision) {
            stored in
            guard let copy = Self.copy(stored) else { return }
            let key = copy.value.key
            if !key.lexicographicallyPrecedes(start), key.lexicographicallyPrecedes(end) { body(copy) }
        }
    }

    func index(at revision: Int64) async throws -> Index {
        let all = ResourceKeys.all
        var index = Index(extent: try await self.store.get(Self.extentKey, revision: revision).value)
        try await self.store.visit(start: Self.gapsPrefix + all.start, end: Self.gapsPrefix + all.end, at: revision) {
            guard let header = Header($0.value, count: 0) else { return }
            index.gaps[Array($0.key.dropFirst(Self.gapsPrefix.count))] = (header.revisions, $0.modRevision)
        }
        try await self.visitCopies(start: all.start, end: all.end, at: revision) {
            index.copies.append(($0.value.key, $0.version))
        }
        return index
    }

    // MARK: Writing

    /// Lets the archive cover other revisions.
    ///
    /// It adds records, then replaces the extent, and only then deletes records. Readers therefore find each version or
    /// its gap at any time, also after a crash, or while another server does the same.
    /// - Parameters:
    ///   - revisions: the new extent, which neither begins nor ends before the present one.
    ///   - complete: the revision among those from which the store has all versions.
    /// - Returns: the size of the deleted copies, which stay in the store until its compaction passes them.
    func update(_ index: Index, to revisions: Range<Int64>, complete: Int64, bytesMax: Int64) async throws -> Int64 {
        if revisions.isEmpty, index.gaps.isEmpty, index.copies.isEmpty {
            guard let extent = index.extent else { return 0 }
            _ = try await self.store.delete(Self.extentKey, expectedModRevision: extent.modRevision)
            return 0
        }
        var plan = ArchivePlan(start: revisions.lowerBound, bytesMax: bytesMax)
        for (key, gap) in index.gaps.sorted(by: { $0.value.modRevision < $1.value.modRevision }) {
            plan.add(gap: gap.revisions, of: key)
        }
        for (key, version) in index.copies where version.revisions.upperBound <= complete { plan.add(version, of: key) }
        try await self.addVersions(replacedIn: complete..<revisions.upperBound, to: &plan)
        plan.finish()
        for (key, past) in plan.keys {
            for version in past.versions where version.revisions.upperBound > complete {
                try await self.save(version, of: key)
            }
            let stored = index.gaps[key]
            guard let gap = past.gap, gap != stored?.revisions else { continue }
            // The former extent still needs all of the former gap.
            let widened = min(gap.lowerBound, stored?.revisions.lowerBound ?? .max)..<gap.upperBound
            try await self.put(Self.gapsPrefix + key, Header(widened).text, replacing: stored?.modRevision)
        }
        let extent = Header(min(plan.start, revisions.upperBound)..<revisions.upperBound, [plan.bytes])
        try await self.put(Self.extentKey, extent.text, replacing: index.extent?.modRevision)
        return try await self.deleteRecords(of: index, notIn: plan, upTo: revisions.upperBound)
    }

    /// Deletes all records, which even a full store allows. The extent goes first, so that no reader misses the others.
    func delete() async throws {
        let index = try await self.index(at: self.store.currentRevision())
        if index.extent != nil { _ = try await self.store.delete(Self.extentKey, expectedModRevision: nil) }
        _ = try await self.deleteRecords(of: index, notIn: ArchivePlan(start: 0, bytesMax: 0), upTo: .max)
    }

    /// Reads the store's own events, since the journal may lack some writes.
    /// - Parameter revisions: those at which the versions were still there for the last time.
    private func addVersions(replacedIn revisions: Range<Int64>, to plan: inout ArchivePlan) async throws {
        guard !revisions.isEmpty else { return }
        let all = ResourceKeys.all
        let watch = try await self.store.watch(start: all.start, end: all.end, from: revisions.lowerBound + 1)
        defer { watch.cancel() }
        watch.requestProgress()
        for try await batch in watch {
            for event in batch.events where event.revision <= revisions.upperBound && !event.isCreation {
                guard let previous = event.previous, previous.modRevision < event.revision else {
                    plan.add(gap: 0..<event.revision, of: event.value.key)
                    continue
                }
                // Thousands of Events expire each hour, and would take the places of all other keys.
                guard previous.lease == 0 else { continue }
                let version = ArchivePlan.Version(
                    revisions: previous.modRevision..<event.revision,
                    bytes: Int64(previous.value.count),
                    isDeleted: event.kind == .delete && !Self.isShortLived(event.value.key)
                )
                plan.add(version, of: event.value.key)
            }
            guard batch.revision < revisions.upperBound else { return }
            await Task.yield()
        }
        throw StoreError(.stopped, "the watch of earlier versions has ended")
    }

    /// True for a pod or a Job, whose deletion is the usual end of its work and no accident.
    private static func isShortLived(_ key: [UInt8]) -> Bool {
        ["pods/", "jobs/"].contains { key.starts(with: ResourceKeys.all.start + $0.utf8) }
    }

    private func save(_ version: ArchivePlan.Version, of key: [UInt8]) async throws {
        let until = version.revisions.upperBound
        guard let stored = try await self.store.get(key, revision: until - 1).value else {
            throw StoreError(.keyNotFound, "revision \(until - 1) lacks a version that its watch has shown")
        }
        let header = Header(version.revisions, [stored.createRevision, stored.version, version.isDeleted ? 1 : 0])
        _ = try await self.store.put(Self.key(ofCopy: key, until: until), header.text + [Self.newline] + stored.value)
    }

    private func put(_ key: [UInt8], _ value: [UInt8], replacing modRevision: Int64?) async throws {
        guard case .stored = try await self.store.put(key, value, expectedModRevision: modRevision ?? 0) else {
            throw Conflict()
        }
    }

    /// Returns the size of the deleted copies. Those after `end` stay, since another server may have just made them.
    private func deleteRecords(of index: Index, notIn plan: ArchivePlan, upTo end: Int64) async throws -> Int64 {
        var bytes: Int64 = 0
        for (key, version) in index.copies
        where version.revisions.upperBound <= end && plan.keys[key]?.versions.contains(version) != true {
            let copy = Self.key(ofCopy: key, until: version.revisions.upperBound)
            _ = try await self.store.delete(copy, expectedModRevision: nil)
            bytes += version.bytes
        }
        for (key, gap) in index.gaps where plan.keys[key]?.gap == nil {
            _ = try await self.store.delete(Self.gapsPrefix + key, expectedModRevision: gap.modRevision)
        }
        return bytes
    }

    // MARK: Records

    private static func key(ofCopy key: [UInt8], until: Int64) -> [UInt8] {
        Self.copiesPrefix + key + "%\(Hexadecimal.encode(word: UInt64(clamping: until)))".utf8
    }

    private static func copy(_ stored: StoredValue) -> Copy? {
        guard let header = Header(stored.value, count: 3) else { return nil }
        let value = StoredValue(
            key: Array(stored.key.dropFirst(Self.copiesPrefix.count).dropLast(Self.suffixBytes)),
            value: Array(stored.value.drop { $0 != Self.newline }.dropFirst()),
            createRevision: header.numbers[0],
            modRevision: header.revisions.lowerBound,
            version: header.numbers[1]
        )
        let bytes = Int64(value.value.count)
        let version = ArchivePlan.Version(revisions: header.revisions, bytes: bytes, isDeleted: header.numbers[2] == 1)
        return Copy(version: version, value: value)
    }

    /// The first line of a record: a range of revisions, and further numbers.
    private struct Header {
        let revisions: Range<Int64>
        let numbers: [Int64]

        init(_ revisions: Range<Int64>, _ numbers: [Int64] = []) {
            self.revisions = revisions
            self.numbers = numbers
        }

        /// Returns nil unless the record has `count` further numbers.
        init?(_ record: [UInt8], count: Int) {
            let words = record.prefix { $0 != VersionArchive.newline }.split(separator: UInt8(ascii: " "))
            let all = words.compactMap { Int64(String(decoding: $0, as: UTF8.self)) }
            guard all.count == count + 2, all[0] <= all[1] else { return nil }
            self.init(all[0]..<all[1], Array(all.dropFirst(2)))
        }

        var text: [UInt8] {
            let all = [self.revisions.lowerBound, self.revisions.upperBound] + self.numbers
            return Array(all.map { "\($0)" }.joined(separator: " ").utf8)
        }
    }
}

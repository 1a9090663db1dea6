internal import Core
internal import Logging
internal import Logs
internal import Store
internal import Synchronization

/// The history of all objects: the store's own earlier revisions, an archive of versions from before those, and a
/// journal of who wrote each, and when.
///
/// The journal is kept in the store, so that it survives a restart and is shared by all API servers. Each server adds
/// one segment for all its writes of a few seconds. State: `Mutex`.
final class StoreHistory: Sendable {
    /// The user on whose behalf the current task writes.
    @TaskLocal static var user = ""
    /// The revision that the current task's write takes back, as the parameter `undoes` says.
    @TaskLocal static var undone: Int64?

    private static let keys = ResourceKeys(prefix: "/martlet/history", isNamespaced: false)
    /// The history does not reach back beyond the last write of this key.
    private static let beginningKey = Array("/martlet/history-beginning".utf8)
    /// Leases are renewed all the time. With entries for them, an idle cluster would write twice as often.
    private static let renewed = ["/registry/leases/", "/registry/masterleases/"]
    private static let flushInterval = Duration.seconds(5)
    /// With keys and users at their longest, a segment of this many entries still fits into one request to the store.
    private static let entriesMax = 300
    private static let keyBytesMax = 1024
    private static let userBytesMax = 256
    /// While the journal cannot be written, entries beyond this many segments are dropped.
    private static let unwrittenMax = 256
    /// The size of a record in the store and of its journal entry, apart from the key and the value.
    private static let overheadBytes = 192

    private struct State {
        var unwritten: [JournalSegment] = []
        /// True if the last of them takes further entries.
        var isOpen = false
        /// The size of the writes that no segment has counted yet.
        var uncountedBytes: Int64 = 0
    }

    /// The store, with all revisions that it still has.
    let store: any KeyValueStore
    let archive: VersionArchive
    let retention: HistoryRetention
    /// The revision below which ordinary lists and watches are refused, as if the store were compacted there.
    let horizon = Atomic<Int64>(0)
    let growth: StoreGrowth
    let clock: any WallClock
    private let encryption: EncryptionAtRest?
    private let serverID: String
    private let logger: Logger
    private let state = Mutex(State())

    /// - Parameters:
    ///   - store: the store below `encryption`.
    ///   - serverID: a name that no other API server of this store has.
    init(
        store: any KeyValueStore,
        encryption: EncryptionAtRest? = nil,
        retention: HistoryRetention,
        serverID: String,
        clock: any WallClock,
        logger: Logger
    ) {
        self.store = encryption.map { EncryptedStore(base: store, encryption: $0) } ?? store
        self.archive = VersionArchive(store: store)
        self.encryption = encryption
        self.retention = retention
        self.growth = StoreGrowth(bytesMax: retention.growthBytesMax, clock: clock)
        self.serverID = serverID
        self.clock = clock
        self.logger = logger
    }

    /// False if nothing is retained. The journal of an earlier run then expires, and no new one is written.
    var isOn: Bool { self.retention.duration > .zero }

    /// Records a write that the store has acknowledged.
    /// - Parameter written: the size of the new value. The sum of these bounds the store's growth since a revision.
    func record(_ key: [UInt8], revision: Int64, written: Int) {
        let bytes = Int64(written + 2 * key.count + Self.overheadBytes)
        self.growth.add(bytes: bytes)
        guard self.isOn else { return }
        guard key.count <= Self.keyBytesMax, !Self.renewed.contains(where: { key.starts(with: $0.utf8) }) else {
            return self.count(bytes: bytes)
        }
        let point = JournalSegment.Point(revision: revision, time: self.clock.now())
        let user = String(decoding: Self.user.utf8.prefix(Self.userBytesMax), as: UTF8.self)
        self.state.withLock { state in
            if !state.isOpen {
                guard state.unwritten.count < Self.unwrittenMax else {
                    return state.uncountedBytes = state.uncountedBytes.plus(bytes)
                }
                state.unwritten.append(JournalSegment(at: point))
            }
            let last = state.unwritten.count - 1
            state.unwritten[last].append(JournalSegment.Entry(point: point, key: key, user: user, undone: Self.undone))
            state.unwritten[last].count(bytes: bytes)
            state.isOpen = state.unwritten[last].entries.count < Self.entriesMax
        }
    }

    /// Records a growth of the store that gets no entry in the journal.
    func count(bytes: Int64) { self.state.withLock { $0.uncountedBytes = $0.uncountedBytes.plus(bytes) } }

    /// Records that the store is at a revision now.
    func mark(_ revision: Int64) {
        guard self.isOn else { return }
        var segment = JournalSegment(at: .init(revision: revision, time: self.clock.now()))
        self.state.withLock { state in
            guard state.unwritten.count < Self.unwrittenMax else { return }
            segment.count(bytes: state.uncountedBytes)
            state = State(unwritten: state.unwritten + [segment])
        }
    }

    /// Drops all history unless it has been written under the same encryption keys.
    /// - Parameter keys: the names of those keys.
    func beginAnew(under keys: [UInt8], evenIfSame: Bool) async throws {
        guard self.isOn, try await self.store.get(Self.beginningKey).value?.value != keys || evenIfSame else { return }
        // The copies are under the former keys. If they were deleted later, the new history would retain them.
        try await self.archive.delete()
        if case .stored(let revision) = try await self.store.put(Self.beginningKey, keys) { self.mark(revision) }
    }

    /// Drops all history, whichever encryption keys it has been written under.
    func beginAnew() async throws {
        guard let keys = try await self.store.get(Self.beginningKey).value?.value else { return }
        try await self.beginAnew(under: keys, evenIfSame: true)
    }

    /// Writes the journal until the task is cancelled.
    func run() async {
        while (try? await self.clock.tick(every: Self.flushInterval)) != nil { await self.flush() }
    }

    /// Writes the rest of the journal after `run` has ended. A store without a quorum does not hold up the shutdown.
    func close() async {
        _ = try? await self.clock.withTimeout(.seconds(1)) { await self.flush() }
    }

    /// Writes the segments that are only in memory. It must not run twice at the same time.
    func flush() async {
        let segments = self.state.withLock { state in
            state.isOpen = false
            return state.unwritten
        }
        do {
            for segment in segments {
                let revision = Hexadecimal.encode(word: UInt64(clamping: segment.summary.last.revision))
                let name = "\(revision)-\(segment.entries.count)-\(self.serverID)"
                _ = try await self.store.put(Self.keys.key(namespace: "", name: name), segment.encoded)
                self.state.withLock { _ = $0.unwritten.removeFirst() }
                self.logger.succeeded(to: "write the history's journal")
            }
        } catch {
            self.logger.failed(
                to: "write the history's journal",
                cause: error,
                logAfter: .seconds(30),
                holdsUpLoop: true
            )
        }
    }

    /// Reads the summaries of all segments, and finds out how far back the store can be read.
    func timeline() async throws -> HistoryTimeline {
        // These are taken first: a segment that is written meanwhile then appears twice, and is not missed.
        var parts = self.state.withLock(\.unwritten).map { HistoryTimeline.Part(summary: $0.summary, unwritten: $0) }
        let range = Self.keys.range(namespace: nil)
        let current = try await self.store.visit(start: range.start, end: range.end) { value in
            guard let summary = JournalSegment.Summary(segment: value.value) else { return }
            let bytes = Int64(value.key.count + value.value.count)
            parts.append(HistoryTimeline.Part(summary: summary, key: value.key, storedBytes: bytes))
        }
        let present = JournalSegment.Point(revision: current, time: self.clock.now())
        let beginning = try await self.store.get(Self.beginningKey, revision: current).value?.modRevision ?? 0
        var timeline = HistoryTimeline(
            parts,
            from: beginning,
            archive: try await self.archive.extent(at: current),
            present: present,
            retention: self.retention
        )
        if try await self.isReadable(timeline.archived.upperBound) { return timeline }
        // A restore, etcdctl or a kube-apiserver has compacted further. The present can always be read.
        var low = 0
        var high = timeline.parts.count - 1
        while low < high {
            let probe = (low + high) / 2
            let isReadable = try await self.isReadable(timeline.parts[probe].summary.last.revision)
            if isReadable { high = probe } else { low = probe + 1 }
        }
        timeline.begin(at: low)
        return timeline
    }

    /// Returns the store with all revisions of a timeline, as far as the archive has not dropped their versions.
    func store(of timeline: HistoryTimeline) -> any KeyValueStore {
        let store = ArchivedStore(
            archive: self.archive,
            revisions: timeline.archived,
            snapshot: timeline.newest.revision
        )
        return self.encryption.map { EncryptedStore(base: store, encryption: $0) } ?? store
    }

    /// Returns the keys of a range of which the archive has dropped a version between two revisions, both included.
    func droppedKeys(
        in range: (start: [UInt8], end: [UInt8]),
        from first: Int64,
        to last: Int64,
        of timeline: HistoryTimeline
    )
        async throws -> [[UInt8]]
    {
        let last = min(last, timeline.archived.upperBound - 1)
        guard first <= last else { return [] }
        let snapshot = timeline.newest.revision
        return try await self.archive.keys(start: range.start, end: range.end, unknownIn: first...last, at: snapshot)
    }

    /// Returns the entries of a part; none if it has expired meanwhile.
    func entries(of part: HistoryTimeline.Part) async throws -> [JournalSegment.Entry] {
        var segment = part.unwritten
        if segment == nil, let stored = try await self.store.get(part.key).value {
            segment = JournalSegment(stored.value)
        }
        return segment?.entries ?? []
    }

    /// Returns the revision at which the store was at a time; nil if the history begins later.
    func revision(at time: Instant, in timeline: HistoryTimeline) async throws -> Int64? {
        guard var revision = timeline.point(at: time)?.revision else { return nil }
        for part in timeline.parts where part.summary.first.time <= time && time < part.summary.last.time {
            for entry in try await self.entries(of: part) where entry.point.time <= time {
                revision = max(revision, entry.point.revision)
            }
        }
        return revision
    }

    /// Deletes the segments that are no longer retained.
    func deleteExpired(of timeline: HistoryTimeline) async throws {
        for part in timeline.expired where part.unwritten == nil {
            _ = try await self.store.delete(part.key, expectedModRevision: nil)
        }
    }

    private func isReadable(_ revision: Int64) async throws -> Bool {
        do {
            _ = try await self.store.get(Array(Self.keys.prefix.utf8), revision: revision)
            return true
        } catch let error as StoreError where error.code == .compacted {
            return false
        }
    }
}

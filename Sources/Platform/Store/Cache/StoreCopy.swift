internal import Linux
internal import MVCC

/// A cache of a store's key range as of a revision, with its recent changes.
struct StoreCopy: Sendable {
    /// The error for watch events that are out of revision order.
    struct Disorder: Error {}

    /// The limits of the retained change history.
    private static let windowBytes = MachineMemory.fit(32 << 20)
    private static let windowRevisions = 100_000

    /// The cached key range.
    let range: KeyRange
    private(set) var revision: Int64
    /// The compact revision; earlier revisions are no longer served.
    private(set) var compactRevision: Int64 = 0
    private var values: SortedValues
    /// The hub for local watchers. It has every change by the time that the cache does.
    let hub: WatchHub

    /// - Parameter values: all that the range holds at `revision`.
    init(_ values: SortedValues, of range: KeyRange, at revision: Int64) {
        self.range = range
        self.revision = revision
        self.values = values
        self.hub = WatchHub(
            currentRevision: revision,
            weightMax: Self.windowBytes,
            countMax: Self.windowRevisions
        )
    }

    /// Applies a batch of changes and notifies the watchers.
    mutating func take(_ batch: StoreWatchBatch) throws(Disorder) {
        var changes: [[ChangeEvent]] = []
        var last = self.revision
        for event in batch.events {
            if event.revision > last {
                changes.append([])
                last = event.revision
            }
            guard event.revision == last, !changes.isEmpty else { throw Disorder() }
            changes[changes.count - 1].append(ChangeEvent(event))
        }
        for event in batch.events {
            if event.kind == .put { self.values.set(event.value) } else { self.values.remove(event.value.key) }
        }
        self.revision = max(last, batch.revision)
        self.hub.run(self.hub.publish(changes))
        self.hub.advance(to: self.revision)
    }

    /// Records the store's compaction. Earlier revisions are no longer served.
    mutating func compact(at revision: Int64) {
        self.compactRevision = max(self.compactRevision, revision)
    }

    /// The result of `KeyValueStore.list`, if the cache can answer it.
    /// - Parameter revision: nil: the copy's.
    func page(_ range: KeyRange, limit: Int, at revision: Int64? = nil) -> ListPage? {
        let revision = revision ?? self.revision
        guard let past = self.past(of: range, at: revision) else { return nil }
        var values = self.values.values(in: range, limit: limit) { past.isEmpty || past[$0.key] == nil }
        let restored = past.values.compactMap { $0 }
        if !restored.isEmpty {
            values = (values + restored).sorted { $0.key.lexicographicallyPrecedes($1.key) }
            if limit > 0 { values = Array(values.prefix(limit)) }
        }
        if limit > 0 { values = ListPage.bounded(values) }
        return ListPage(values: values, revision: revision, more: values.count < self.count(range, past))
    }

    /// The result of `KeyValueStore.count`, if the cache can answer it.
    /// - Parameter revision: nil: the copy's.
    func count(_ range: KeyRange, at revision: Int64? = nil) -> Int? {
        self.past(of: range, at: revision ?? self.revision).map { self.count(range, $0) }
    }

    private func count(_ range: KeyRange, _ past: [[UInt8]: StoredValue?]) -> Int {
        let changed = past.keys.count { self.values.contains($0) }
        return self.values.count(in: range) - changed + past.values.count { $0 != nil }
    }

    /// The keys that have changed in a range since a revision, with what they were then; nil if that is not known.
    private func past(of range: KeyRange, at revision: Int64) -> [[UInt8]: StoredValue?]? {
        guard revision < self.revision else { return revision == self.revision ? [:] : nil }
        guard revision >= self.compactRevision, let events = self.hub.changes(after: revision, in: range) else {
            return nil
        }
        var past: [[UInt8]: StoredValue?] = [:]
        for event in events where past[event.current.key] == nil {
            let isNew = !event.isDeletion && event.current.createRevision == event.current.modRevision
            guard isNew || event.previous != nil else { return nil }
            past[event.current.key] = .some(event.previous.map { StoredValue($0) })
        }
        return past
    }
}

extension ChangeEvent {
    /// Converts a store event to an MVCC event.
    fileprivate init(_ event: StoreEvent) {
        self.init(
            isDeletion: event.kind == .delete,
            current: KeyValue(event.value),
            previous: event.previous.map { KeyValue($0) }
        )
    }
}

extension KeyValue {
    /// Converts a stored value to an MVCC key-value.
    fileprivate init(_ value: StoredValue) {
        self.init(
            key: value.key,
            createRevision: value.createRevision,
            modRevision: value.modRevision,
            version: value.version,
            value: value.value,
            lease: value.lease
        )
    }
}

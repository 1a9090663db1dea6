internal import Core
internal import Documents
internal import KubernetesAPI
internal import Store

/// Collects the changes of one object or of a collection, from the newest backwards.
///
/// The journal says where to look. It lacks the last seconds of another API server, and those before a crash, so the
/// versions of a single object are followed in the store itself, which has all of them.
struct ChangeReader {
    static let changesMax = 500
    private static let bytesMax = 4 << 20
    private static let overheadBytes = 512

    let call: ResourceCall
    let history: StoreHistory
    /// The store with all its revisions.
    private let unconverted: any KeyValueStore
    /// The same in the version of the API that was asked for.
    let store: any KeyValueStore
    let selector: ObjectSelector
    /// Changes after this revision count.
    let since: Int64
    let until: Int64
    let limit: Int

    /// The journal's parts that have not been read, and the entries of the others, each with the newest last.
    private var parts: [HistoryTimeline.Part]
    private var entries: [JournalSegment.Entry] = []
    private var found: [JSONValue] = []
    private var bytes = 0
    private var slice = TimeSlice()

    init(_ call: ResourceCall, history: StoreHistory, timeline: HistoryTimeline, store: any KeyValueStore, since: Int64)
        throws
    {
        self.call = call
        self.history = history
        self.parts = timeline.parts
        self.unconverted = history.store(of: timeline)
        self.store = store
        self.selector = try ObjectSelector(call)
        self.since = max(since, try call.query.integer("sinceRevision") ?? 0)
        self.until = min(timeline.newest.revision, try call.query.integer("untilRevision") ?? .max)
        self.limit = Int(min(max(try call.query.integer("limit") ?? .max, 1), Int64(Self.changesMax)))
    }

    private var isFull: Bool { self.found.count >= self.limit || self.bytes >= Self.bytesMax }

    /// Returns the response's body, in which the oldest change comes first.
    mutating func read() async throws -> JSONObject {
        let keys = self.call.codec.keys
        let namespace = self.call.namespace
        let only =
            self.call.name.isEmpty
            ? self.selector.onlyKey(in: keys) : keys.key(namespace: namespace, name: self.call.name)
        let prefix = keys.range(namespace: namespace).start
        var revision = self.until
        while !self.isFull, revision > self.since {
            if let key = only {
                do {
                    guard let last = try await self.lastChange(of: key, upTo: revision) else { break }
                    let entry = try await self.entry(upTo: last) { $0 == key }
                    try await self.add(key, at: last, entry: entry?.point.revision == last ? entry : nil)
                    revision = last - 1
                } catch is ArchivedStore.DroppedVersion {
                    // An object loses its oldest versions first.
                    break
                }
            } else {
                guard let entry = try await self.entry(upTo: revision, where: { $0.starts(with: prefix) }) else {
                    break
                }
                do {
                    try await self.add(entry.key, at: entry.point.revision, entry: entry)
                } catch is ArchivedStore.DroppedVersion {
                    self.bytes += Self.overheadBytes
                }
                revision = entry.point.revision - 1
            }
        }
        return [
            "changes": .array(self.found.reversed()), "more": .bool(self.isFull),
            "nextUntilRevision": .integer(revision),
        ]
    }

    /// Returns the revision of a key's last write or deletion up to a revision; nil if there is none in the range.
    private mutating func lastChange(of key: [UInt8], upTo revision: Int64) async throws -> Int64? {
        let store = self.unconverted
        if let value = try await store.get(key, revision: revision).value {
            return value.modRevision > self.since ? value.modRevision : nil
        }
        let recorded = try await self.entry(upTo: revision) { $0 == key }?.point.revision
        var present = recorded ?? self.since
        var absent = revision
        guard try await store.get(key, revision: present).value != nil else { return recorded }
        // The journal lacks the deletion, which therefore lies between the two.
        while absent - present > 1 {
            let middle = present + (absent - present) / 2
            if try await store.get(key, revision: middle).value == nil { absent = middle } else { present = middle }
        }
        return absent
    }

    /// Returns the journal's newest entry up to a revision, which must not be later than that of the call before.
    private mutating func entry(upTo revision: Int64, where isWanted: ([UInt8]) -> Bool) async throws
        -> JournalSegment.Entry?
    {
        while true {
            while self.entries.last?.point.revision ?? 0 > revision { self.entries.removeLast() }
            // The parts of several API servers overlap, so one that is unread may still have a newer entry.
            guard let part = self.parts.last,
                part.summary.last.revision > self.entries.last?.point.revision ?? self.since
            else { return self.entries.last }
            self.parts.removeLast()
            guard part.summary.first.revision <= revision else { continue }
            try await self.slice.yieldIfUsedUp()
            self.entries += try await self.history.entries(of: part).filter {
                $0.point.revision > self.since && isWanted($0.key)
            }
            self.entries.sort { $0.point.revision < $1.point.revision }
        }
    }

    private mutating func add(_ key: [UInt8], at revision: Int64, entry: JournalSegment.Entry?) async throws {
        try await self.slice.yieldIfUsedUp()
        let object = try await self.object(at: key, revision: revision)
        let previous = try await self.object(at: key, revision: revision - 1)
        guard object != nil || previous != nil else { return }
        var change: JSONObject = ["revision": .integer(revision), "time": .null, "user": .null]
        if let entry {
            change["time"] = HistoryEndpoint.json(entry.point.time)
            change["user"] = .string(entry.user.isEmpty ? "system:apiserver" : entry.user)
            if let undone = entry.undone { change["undoes"] = .integer(undone) }
        }
        change["type"] = .string(object == nil ? "DELETED" : previous == nil ? "ADDED" : "MODIFIED")
        change["object"] = try self.json(object)
        change["previous"] = try self.json(previous)
        self.found.append(.object(change))
    }

    /// A version that the selectors do not match counts as absent, as in a watch. The user may have the right to see
    /// only what they match.
    private mutating func object(at key: [UInt8], revision: Int64) async throws -> Message? {
        guard let stored = try await self.store.get(key, revision: revision).value else { return nil }
        // Versions that do not match count too, so that the work of one request is bounded.
        self.bytes += stored.value.count + Self.overheadBytes
        let object = self.call.served(try self.call.codec.decode(stored))
        return self.selector.matches(object) ? object : nil
    }

    private func json(_ object: Message?) throws -> JSONValue {
        try object.map { try JSONParser.parse(MessageJSONEncoder.encode($0)) } ?? .null
    }
}

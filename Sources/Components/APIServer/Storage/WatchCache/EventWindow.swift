internal import Core
internal import DequeModule

/// The recent changes of one resource, in order: what watchers read from, each with a cursor of its own.
struct EventWindow {
    /// The result of a watcher's read from a revision.
    enum Read {
        /// The changes after the cursor, and the revision up to which they are complete.
        case events([WatchCacheEvent], revision: Int64)
        /// Nothing is new.
        case upToDate
        /// The window may lack a change after the cursor.
        case behind
    }

    /// The capacity of an event window. Its sizes are those of the stored objects, before and after their changes.
    struct Limits {
        /// The maximum number of changes.
        var eventsMax = 8192
        /// The size from which a change is large, as those of CRDs and of Helm's Secrets are.
        var largeBytesMin = 32 << 10
        /// The maximum size of all large changes. They have few watchers, which can read them from the store.
        var largeBytesMax = 1 << 20
        /// The number of newest changes that keep their decoded and encoded forms. Older ones are decoded again for the
        /// few watchers that still need them.
        var readyMax = 512
        /// The number of newest changes that are kept regardless of their age, as far as they fit into `bytesMin`.
        var eventsMin = 100
        /// The size that the window may always have.
        var bytesMin = 128 << 10
        /// The number of calls of `age()` that an older change survives.
        var ageMax = 1
        /// The same for a window that ages slowly, so that its watchers find their changes when they reconnect.
        var slowAgeMax = 16
        /// The number of further calls for which a change keeps its encodings then, so that they can share those.
        var slowReadyAges = 3
    }

    private let limits: Limits
    private var events: Deque<WatchCacheEvent> = []
    /// All changes in place of `events`, once the resource has been quiet for a while. `bytes` still counts them.
    private var packed: PackedEvents?
    private(set) var bytes = 0
    private var largeBytes = 0
    /// The revisions at the last calls of `age()`, the oldest first.
    private var marks: [Int64] = []
    /// Every change after this revision is in the window.
    private(set) var floor: Int64
    /// Every change up to this revision has arrived.
    private(set) var revision: Int64

    init(startingAt revision: Int64, limits: Limits = Limits()) {
        self.floor = revision
        self.revision = revision
        self.limits = limits
    }

    /// A revision after which no change has arrived.
    var lastChange: Int64 { self.events.last?.revision ?? self.packed?.lastRevision ?? self.floor }

    /// Appends a batch, which stays whatever its size, so that its watchers share it. Older changes make room.
    /// - Parameters:
    ///   - batch: all events of one or more revisions.
    ///   - freeBytes: the size by which the window may grow; negative if it should shrink.
    mutating func append(_ batch: [WatchCacheEvent], revision: Int64, freeBytes: Int) {
        if !batch.isEmpty { self.unpack() }
        let earlier = self.revision
        let bytesMax = max(self.limits.bytesMin, self.bytes + freeBytes)
        let ready = max(0, self.events.count - self.limits.readyMax)
        self.events.append(contentsOf: batch)
        for event in batch { self.count(event, times: 1) }
        self.revision = max(self.revision, revision)
        for event in self.events[ready..<max(ready, self.events.count - self.limits.readyMax)] { event.release() }
        while self.events.count > self.limits.eventsMax || self.bytes > bytesMax
            || self.largeBytes > self.limits.largeBytesMax
        {
            guard self.dropOldestRevision(through: earlier) else { return }
        }
    }

    /// Lets go of what no watcher is likely to ask for any more; to be called at a steady pace. The limits alone would
    /// let the window of every resource fill up over hours, however slowly it changes.
    /// - Parameter slowly: true if it would be costly for watchers to turn to the store.
    mutating func age(slowly: Bool = false) {
        if let previous = self.marks.dropLast(slowly ? self.limits.slowReadyAges : 0).last {
            for event in self.events.suffix(self.limits.readyMax) where event.revision <= previous { event.release() }
        }
        self.marks.append(self.revision)
        guard self.marks.count > (slowly ? self.limits.slowAgeMax : self.limits.ageMax) else { return }
        let stale = self.marks.removeFirst()
        while self.events.count > self.limits.eventsMin || self.bytes > self.limits.bytesMin {
            guard self.dropOldestRevision(through: stale) else { return }
        }
        if self.lastChange <= stale { self.pack() }
    }

    /// A resource that changes rarely, such as a lone node's Lease, is packed anew after each change. That compresses
    /// `bytesMin` at most every second call of `age()`.
    private mutating func pack() {
        guard self.packed == nil else { return }
        self.packed = PackedEvents(self.events)
        self.events = []
    }

    private mutating func unpack() {
        if let packed = self.packed.take() { self.events = Deque(packed.events) }
    }

    /// Drops the changes of the oldest revision. Returns false if there is none up to `limit`.
    private mutating func dropOldestRevision(through limit: Int64) -> Bool {
        guard let oldest = self.events.first?.revision, oldest <= limit else { return false }
        // A cursor is a revision, so the window must hold all changes of one or none of them.
        while self.events.first?.revision == oldest { self.count(self.events.removeFirst(), times: -1) }
        self.floor = oldest
        precondition(
            self.events.isEmpty ? self.bytes == 0 : self.bytes >= 0,
            "\(self.events.count) events are counted as \(self.bytes) bytes"
        )
        return true
    }

    private mutating func count(_ event: WatchCacheEvent, times: Int) {
        self.bytes += event.storedBytes * times
        if event.storedBytes >= self.limits.largeBytesMin { self.largeBytes += event.storedBytes * times }
    }

    mutating func read(after cursor: Int64) -> Read {
        if cursor < self.floor { return .behind }
        if cursor >= self.revision { return .upToDate }
        if cursor < self.lastChange { self.unpack() }
        let first = self.events.partitionPoint { $0.revision <= cursor }
        // A slice would make the next append copy the whole window.
        return .events(Array(self.events[first...]), revision: self.revision)
    }
}

internal import Core
internal import Linux

/// The recent changes of one resource, in order: what watchers read from, each with a cursor of its own.
struct EventWindow {
    /// The result of a watcher's read from a revision.
    enum Read {
        /// The changes after the cursor, and the revision up to which they are complete.
        case events([WatchCacheEvent], revision: Int64)
        /// Nothing is new.
        case upToDate
        /// The cursor has fallen out of the window.
        case expired(oldest: Int64)
    }

    /// The capacity of an event window.
    struct Limits {
        /// The maximum number of changes.
        var eventsMax = 4096
        /// The maximum size in bytes of the stored objects, before and after their changes.
        var bytesMax = MachineMemory.fit(16 << 20)
        /// The number of newest changes that keep their decoded and encoded forms. Older ones are decoded again for the
        /// few watchers that still need them.
        var readyMax = 512
        /// The number of newest changes that are kept regardless of their age.
        var eventsMin = 100
        /// The number of calls of `age()` that an older change survives.
        var ageMax = 4
    }

    private let limits: Limits
    private var events: [WatchCacheEvent] = []
    private var bytes = 0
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
    var lastChange: Int64 { self.events.last?.revision ?? self.floor }

    /// Appends a batch. All events of one revision must be in the same batch.
    mutating func append(_ batch: [WatchCacheEvent], revision: Int64) {
        let ready = max(0, self.events.count - self.limits.readyMax)
        self.events.append(contentsOf: batch)
        self.bytes += batch.reduce(0) { $0 + $1.storedBytes }
        self.revision = max(self.revision, revision)
        for event in self.events[ready..<max(ready, self.events.count - self.limits.readyMax)] { event.release() }
        // The window grows to twice its limit before it is trimmed, so that trimming costs little per event.
        guard self.events.count > self.limits.eventsMax * 2 || self.bytes > self.limits.bytesMax * 2 else { return }
        self.cut()
    }

    /// Lets go of what no watcher is likely to ask for any more; to be called at a steady pace. The limits alone would
    /// let the window of every resource fill up over hours, however slowly it changes.
    mutating func age() {
        if let previous = self.marks.last {
            for event in self.events.suffix(self.limits.readyMax) where event.revision <= previous { event.release() }
        }
        self.marks.append(self.revision)
        if self.marks.count > self.limits.ageMax { self.cut(through: self.marks.removeFirst()) }
    }

    /// Drops the oldest changes, whole revisions at a time: as many as the limits demand, and the stale ones.
    private mutating func cut(through stale: Int64 = 0) {
        var excess = 0
        while excess < self.events.count,
            self.events.count - excess > self.limits.eventsMax || self.bytes > self.limits.bytesMax
                || self.events.count - excess > self.limits.eventsMin && self.events[excess].revision <= stale
                || self.events[excess].revision == self.floor
        {
            self.bytes -= self.events[excess].storedBytes
            self.floor = self.events[excess].revision
            excess += 1
        }
        self.events.removeFirst(excess)
        precondition(
            self.events.isEmpty ? self.bytes == 0 : self.bytes >= 0,
            "\(self.events.count) events are counted as \(self.bytes) bytes"
        )
    }

    func read(after cursor: Int64) -> Read {
        if cursor < self.floor { return .expired(oldest: self.floor) }
        if cursor >= self.revision { return .upToDate }
        let first = self.events.partitionPoint { $0.revision <= cursor }
        // A slice would make the next append copy the whole window.
        return .events(Array(self.events[first...]), revision: self.revision)
    }
}

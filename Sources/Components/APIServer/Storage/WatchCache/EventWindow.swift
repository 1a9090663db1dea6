internal import Core

/// The recent changes of one resource, in order: what watchers read from, each with a cursor of its own.
struct EventWindow {
    /// The result of a watcher's read from a revision.
    enum Read {
        /// The changes after the cursor, and the revision up to which they are complete.
        case events(ArraySlice<WatchCacheEvent>, revision: Int64)
        /// Nothing is new.
        case upToDate
        /// The cursor has fallen out of the window.
        case expired(oldest: Int64)
    }

    /// The capacity of an event window.
    struct Limits {
        /// Changes.
        var eventsMax = 4096
        /// Bytes of objects as they are stored, before and after their changes.
        var bytesMax = 16 << 20
        /// The newest changes, which keep what was decoded and encoded of them; older ones are made anew for the few
        /// who still come for them.
        var readyMax = 512
        /// The newest changes, which stay however old they are.
        var eventsMin = 100
        /// The calls of `age()` that an older change outlives.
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

    /// Takes a batch in; all events of one revision come in the same one.
    mutating func append(_ batch: [WatchCacheEvent], revision: Int64) {
        let ready = max(0, self.events.count - self.limits.readyMax)
        self.events.append(contentsOf: batch)
        self.bytes += batch.reduce(0) { $0 + $1.storedBytes }
        self.revision = max(self.revision, revision)
        for event in self.events[ready..<max(ready, self.events.count - self.limits.readyMax)] { event.release() }
        // Twice the size before it is cut, so that cutting costs little per event.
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

    /// Lets the oldest changes go, those of one revision together: as many as the limits demand, and the stale ones.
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
        return .events(self.events[first...], revision: self.revision)
    }
}

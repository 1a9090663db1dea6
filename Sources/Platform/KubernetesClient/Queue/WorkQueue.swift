/// A work queue of keys and their due times. A pure state machine: its owner takes keys from it, reports their
/// results, and does the locking and the waiting.
///
/// A key is queued at most once and is never processed twice at a time. If it is added while being processed, it is
/// queued again afterwards. Failures are retried after 5 ms, 10 ms, … up to 1000 s.
///
/// Due times use the wall clock, as much of the work does. If that clock is set back, all delayed keys become ready at
/// once and compute their due times again, because the old ones may be years away.
public struct WorkQueue<Key: Hashable & Sendable & Comparable>: Sendable {
    private static var backoff: Backoff { Backoff(first: .milliseconds(5), max: .seconds(1000)) }

    /// The result of polling the queue.
    public enum Next: Hashable, Sendable {
        /// Work on this key, then call `finish`.
        case key(Key)
        /// No key is due before this time.
        case wait(until: Instant)
        /// No key is ready or delayed; wait until one is added.
        case idle
    }

    /// The keys to hand out, in the order they were added; every one is dirty and not in work.
    private var ready: [Key] = []
    private var readyHead = 0
    /// The keys that need work, in `ready` or waiting for the end of the work under way, and since when.
    private var dirty: [Key: Instant] = [:]
    /// The keys being worked on, and since when.
    private var processing: [Key: Instant] = [:]
    private var totals = WorkQueueStatistics()
    private var delayed = DelayHeap<Key>()
    private var failures: [Key: Int] = [:]
    /// The time passed to the last call of `next`.
    private var lastNow: Instant?
    /// The threshold for treating the clock as set back. A smaller step just delays keys by that much.
    private static var setBackMin: Duration { .seconds(1) }

    /// An empty queue.
    public init() {}

    /// The number of keys that wait for a worker.
    public var depth: Int { self.ready.count - self.readyHead }

    /// The number of keys that `next` has returned and that are not finished.
    package var processingCount: Int { self.processing.count }

    /// True if no key is waiting, delayed or being processed.
    public var isEmpty: Bool { self.dirty.isEmpty && self.processing.isEmpty && self.delayed.isEmpty }

    /// Returns the queue's metrics.
    package func statistics(now: Instant) -> WorkQueueStatistics {
        var statistics = self.totals
        statistics.depth = self.dirty.count
        statistics.unfinishedSeconds = self.processing.values.map { max(0, (now - $0) / .seconds(1)) }
        return statistics
    }

    /// Asks for work on a key as soon as possible.
    public mutating func add(_ key: Key, now: Instant = .now) {
        guard self.dirty[key] == nil else { return }
        self.dirty[key] = now
        self.totals.adds += 1
        if self.processing[key] == nil { self.ready.append(key) }
    }

    /// Asks for work on a key at a moment; of several moments the earliest counts.
    public mutating func add(_ key: Key, at moment: Instant) {
        self.delayed.insert(key, at: moment)
    }

    /// Requeues a key after a failure, with exponential backoff.
    public mutating func addRateLimited(_ key: Key, now: Instant = .now) {
        let count = self.failures[key, default: 0] + 1
        self.failures[key] = count
        self.totals.retries += 1
        self.delayed.insert(key, at: now + Self.backoff.delay(afterFailures: count))
    }

    /// The failures of a key in a row so far.
    public func failureCount(_ key: Key) -> Int { self.failures[key, default: 0] }

    /// Resets a key's backoff after a success.
    public mutating func forget(_ key: Key) {
        self.failures[key] = nil
    }

    /// The next key to work on.
    public mutating func next(now: Instant = .now) -> Next {
        let isSetBack = self.lastNow.map { now + Self.setBackMin < $0 } ?? false
        self.lastNow = now
        let due = isSetBack ? Instant(nanosecondsSinceEpoch: .max) : now
        while let key = self.delayed.popDue(now: due) { self.add(key, now: now) }
        if self.readyHead < self.ready.count {
            let key = self.ready[self.readyHead]
            self.readyHead += 1
            if self.readyHead > 64, self.readyHead * 2 > self.ready.count {
                self.ready.removeFirst(self.readyHead)
                self.readyHead = 0
            }
            if let added = self.dirty.removeValue(forKey: key) { self.totals.waits.record(now - added) }
            self.processing[key] = now
            return .key(key)
        }
        return self.delayed.earliest.map { .wait(until: $0) } ?? .idle
    }

    /// Marks a key that `next` returned as done.
    public mutating func finish(_ key: Key, now: Instant = .now) {
        if let began = self.processing.removeValue(forKey: key) { self.totals.work.record(now - began) }
        if self.dirty[key] != nil { self.ready.append(key) }
    }
}

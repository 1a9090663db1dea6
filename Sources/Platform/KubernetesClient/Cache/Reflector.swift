/// A pure state machine that keeps a cache up to date by listing a collection and then watching it. `next` returns the
/// action to take, which `ObjectFeed` carries out, and the other methods report its result.
///
/// Transitions: listing → watching → (the watch ends) watching again → (410: history is gone) listing. Failures are
/// followed by a pause with exponential backoff.
package struct Reflector: Sendable {
    /// The reflector's next action.
    package enum Step: Hashable, Sendable {
        /// List the collection, then call `listed` or `failed`.
        case list
        /// Watch the collection from this version on; call `watchOpened`, `received` for every event, and then
        /// `watchEnded` or `failed`.
        case watch(resourceVersion: String)
        /// Wait until this time.
        case pause(until: Instant)
    }

    /// The pause after the first failure.
    static let baseDelay = Duration.milliseconds(100)
    /// The longest pause.
    static let maxDelay = Duration.seconds(30)
    /// The longest pause while the server cannot be reached. Such attempts put no load on it, and the cache is stale
    /// from the server's return until the next one.
    static let unreachableDelayMax = Duration.seconds(2)
    /// A watch that ends sooner than this counts as a failure, even without an error.
    static let watchDurationMin = Duration.seconds(1)
    /// A watch whose connection is cut sooner than this counts as a failure. An event may be what breaks it.
    private static let cutWatchDurationMin = Duration.seconds(10)

    /// The version to watch from; nil when the collection has to be listed.
    private var resourceVersion: String?
    private var failures = 0
    /// The number of attempts in a row that did not reach the server.
    private var missedAttempts = 0
    /// The number of versions in a row that expired before a watch got anywhere with them.
    private var expirations = 0
    private var pausedUntil: Instant?
    private var watchStart: Instant?
    /// True if the server has accepted the current watch.
    private var isWatchOpen = false
    /// The number of watches in a row that the server accepted, and that did not count as a success.
    private var brokenWatches = 0
    /// True if the current watch has had an event.
    private var hasReceived = false
    private var random: SeededGenerator

    /// True once the first list has succeeded.
    package private(set) var hasSynced = false

    /// True if an accepted watch is no sign of a recovery, since those before it were accepted too.
    var keepsBreaking: Bool { self.brokenWatches >= 2 }

    /// - Parameter seed: decides by how much pauses vary, so that many clients do not come back at the same moment.
    package init(seed: UInt64) {
        self.random = SeededGenerator(seed: seed)
    }

    /// Returns the next action.
    package mutating func next(now: Instant) -> Step {
        if let until = self.pausedUntil {
            if now < until { return .pause(until: until) }
            self.pausedUntil = nil
        }
        self.isWatchOpen = false
        self.hasReceived = false
        guard let version = self.resourceVersion else { return .list }
        self.watchStart = now
        return .watch(resourceVersion: version)
    }

    /// Records a successful list.
    package mutating func listed(resourceVersion: String) {
        self.resourceVersion = resourceVersion
        self.hasSynced = true
        self.failures = self.expirations
        self.missedAttempts = 0
    }

    /// Records that the server has accepted the watch.
    package mutating func watchOpened() { self.isWatchOpen = true }

    /// Records the version of a watch event.
    package mutating func received(resourceVersion: String) {
        self.resourceVersion = resourceVersion
        self.hasReceived = true
        self.missedAttempts = 0
    }

    /// True if the watch is old enough to count as a success.
    func hasWatchLasted(_ duration: Duration = Self.watchDurationMin, now: Instant) -> Bool {
        self.watchStart.map { now - $0 >= duration } ?? true
    }

    /// Records that the watch ended without an error.
    package mutating func watchEnded(now: Instant) {
        let hasLasted = self.hasWatchLasted(now: now)
        self.countWatch(isSuccess: hasLasted)
        if !hasLasted { self.pause(now: now) }
    }

    /// Ends a pause, because the cause of the failures is likely gone.
    package mutating func resume() {
        self.pausedUntil = nil
        self.failures = 0
        self.expirations = 0
    }

    /// Records a failed list or watch. `isExpired` means that the resource version is too old, which forces a relist.
    /// - Parameters:
    ///   - isCut: true if the connection was lost, as at a failover. A quiet watch that has lasted until then counts as
    ///     a success; otherwise its collection would seem to fail ever since the first cut.
    ///   - retryAfter: the pause that the server has asked for.
    package mutating func failed(isExpired: Bool, isCut: Bool = false, retryAfter: Duration = .zero, now: Instant) {
        let hasDelivered = self.hasReceived && self.hasWatchLasted(now: now)
        let hasLastedUntilCut = isCut && self.isWatchOpen && self.hasWatchLasted(Self.cutWatchDurationMin, now: now)
        self.countWatch(isSuccess: hasDelivered || hasLastedUntilCut)
        if isExpired {
            if self.resourceVersion != nil { self.expirations += 1 }
            self.resourceVersion = nil
            // Relist at once the first time; back off only if the new version expires immediately too.
            if self.failures == 0 {
                self.failures = 1
                return
            }
        }
        self.pause(now: now)
        self.pausedUntil = self.pausedUntil.map { max($0, now + min(retryAfter, Self.maxDelay)) }
    }

    /// Records a list or watch that could not be sent. Earlier failures are forgotten, since the server that answers
    /// next may have been restarted or restored.
    package mutating func foundNoServer(now: Instant) {
        self.failures = 0
        self.expirations = 0
        self.pause(after: self.missedAttempts, atMost: Self.unreachableDelayMax, now: now)
        self.missedAttempts += 1
    }

    private mutating func countWatch(isSuccess: Bool) {
        if isSuccess {
            self.failures = 0
            self.expirations = 0
            self.brokenWatches = 0
        } else if self.isWatchOpen {
            self.brokenWatches += 1
        }
    }

    private mutating func pause(now: Instant) {
        self.pause(after: self.failures, atMost: Self.maxDelay, now: now)
        self.failures += 1
    }

    private mutating func pause(after attempts: Int, atMost limit: Duration, now: Instant) {
        let delay = Backoff(first: Self.baseDelay, max: limit).delay(afterFailures: attempts + 1)
        let jitter = Double.random(in: 0.5...1, using: &self.random)
        self.pausedUntil = now + .nanoseconds(Int64(Double(delay.nanoseconds) * jitter))
    }
}

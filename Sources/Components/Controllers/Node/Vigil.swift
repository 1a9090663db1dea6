internal import Core

/// Tracks since when this process has been observing something without a gap.
///
/// A process misses what happens while it is suspended or starved. After such a gap it must observe for long enough
/// again before it draws conclusions.
struct Vigil {
    /// The longest time between two observations that does not count as a gap.
    private let gapMax: Duration
    private(set) var start: Instant
    private var lastLook: Instant

    init(gapMax: Duration, now: Instant) {
        self.gapMax = gapMax
        self.start = now
        self.lastLook = now
    }

    /// Records an observation. After a gap, or if the clock was changed, the tracking starts over.
    /// - Returns: true if it started over.
    @discardableResult
    mutating func look(now: Instant) -> Bool {
        let gap = now - self.lastLook
        guard gap <= self.gapMax, gap >= .zero - self.gapMax else {
            self = Vigil(gapMax: self.gapMax, now: now)
            return true
        }
        // Concurrent workers may report their times out of order.
        self.lastLook = max(self.lastLook, now)
        return false
    }

    /// Starts the tracking over, even though there was no gap.
    mutating func restart(now: Instant) { self = Vigil(gapMax: self.gapMax, now: now) }
}

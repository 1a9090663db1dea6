/// Decides whether a `Loop` is stuck. It does no I/O.
///
/// It counts checks rather than the time that has passed, so that a machine that was suspended has no stuck loops.
struct LoopProgress: Sendable {
    private let missesMax: Int
    private var isResting = false
    private var hasAdvanced = false
    private var hasRecovered = false
    /// The number of checks in a row that saw no progress.
    private var misses = 0
    /// The time of the first of those checks.
    private var firstMiss: Instant?

    init(timeout: Duration) { self.missesMax = max(1, Int(timeout / LoopTable.interval)) }

    /// The time since which the loop has made no progress; nil unless that is as long as its timeout.
    var stuckSince: Instant? { self.misses > self.missesMax ? self.firstMiss : nil }

    mutating func advance() { self.hasAdvanced = true }

    /// Records the end of the last blocker, which is progress even if the next one comes before a check.
    mutating func recover() { self.hasRecovered = true }

    mutating func beginRest() { self.isResting = true }

    mutating func endRest() {
        self.isResting = false
        self.advance()
    }

    /// Takes one look, as is due every `LoopTable.interval`.
    /// - Parameter isHeld: true if the loop has a blocker, so that its passes and its rest prove nothing.
    mutating func check(isHeld: Bool, now: Instant) {
        let isWell = self.hasRecovered || (!isHeld && (self.isResting || self.hasAdvanced))
        self.hasAdvanced = false
        self.hasRecovered = false
        self.misses = isWell ? 0 : self.misses + 1
        self.firstMiss = isWell ? nil : self.firstMiss ?? now
    }
}

internal import Core

/// Since when this process has watched something without a break.
///
/// What happens while a process is suspended, or does not get to run, it does not see. So nothing may be concluded from
/// what it knows before it has watched for long enough once more.
struct Vigil {
    /// Looks that lie further apart leave a break.
    private let gapMax: Duration
    private(set) var start: Instant
    private var lastLook: Instant

    init(gapMax: Duration, now: Instant) {
        self.gapMax = gapMax
        self.start = now
        self.lastLook = now
    }

    /// Looks again. After a break, and when the clock was set, the vigil begins anew.
    /// - Returns: whether it does.
    @discardableResult
    mutating func look(now: Instant) -> Bool {
        let gap = now - self.lastLook
        guard gap <= self.gapMax, gap >= .zero - self.gapMax else {
            self = Vigil(gapMax: self.gapMax, now: now)
            return true
        }
        // Who works on several things at a time may tell an earlier moment last.
        self.lastLook = max(self.lastLook, now)
        return false
    }

    /// Lets the vigil begin anew, though there was no break.
    mutating func restart(now: Instant) { self = Vigil(gapMax: self.gapMax, now: now) }
}

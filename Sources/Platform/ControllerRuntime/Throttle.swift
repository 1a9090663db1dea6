/// Slows down keys that fail, or ask for an immediate requeue, again and again.
///
/// The work queue's backoff does not, because a change overrides it, and a controller that writes its failure into a
/// status causes such a change itself. Times are those of the steady clock.
struct Throttle<Key: Hashable> {
    /// The number of such attempts in a row from which each is followed by a pause.
    static var burst: Int { 16 }
    /// The pause, and so the longest time for which a real change waits.
    static var pause: Duration { .seconds(1) }

    private var restless: [Key: (attempts: Int, last: Instant)] = [:]

    /// Records the end of an attempt.
    mutating func record(_ key: Key, cameToRest: Bool, now: Instant) {
        self.restless[key] = cameToRest ? nil : ((self.restless[key]?.attempts ?? 0) + 1, now)
    }

    /// Returns the time for which a key must still wait; nil if it need not.
    func wait(of key: Key, now: Instant) -> Duration? {
        guard let (attempts, last) = self.restless[key], attempts >= Self.burst, now - last < Self.pause else {
            return nil
        }
        return Self.pause - (now - last)
    }
}

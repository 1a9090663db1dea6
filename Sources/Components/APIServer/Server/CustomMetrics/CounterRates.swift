internal import Core

/// The earlier readings of counters that somebody has asked for, from which the next ones have their rates. Pure.
struct CounterRates: Sendable {
    /// A counter's increase per second.
    struct Rate: Hashable, Sendable {
        var perSecond: Double
        var window: Duration
    }

    private struct Point {
        var time: Instant
        var value: Double
    }

    private struct Track {
        /// The start of the window.
        var base: Point
        /// The start of the next one.
        var next: Point
        var last: Point
    }

    /// The shortest window, and so the pause between the first two readings of a counter.
    static let windowMin = Duration.seconds(1)
    /// A window moves on in steps of this, so that those who ask at the same time do not shorten each other's.
    private static let step = Duration.seconds(10)
    /// A reading says nothing of the present after this time.
    private static let ageMax = Duration.seconds(90)
    private static let tracksMax = 50_000

    /// By a hash of pod and query, whose length the client decides.
    private var tracks: [Int: Track] = [:]
    private var pruned = Instant(nanosecondsSinceEpoch: 0)

    /// Notes a reading; nil until there is a window, as after the first and after a restart of the counter. While
    /// the table is full, counters that are new to it have no rate.
    mutating func rate(of counter: some Hashable, at value: Double, now: Instant) -> Rate? {
        if now - self.pruned > Self.ageMax {
            self.tracks = self.tracks.filter { now - $0.value.last.time <= Self.ageMax }
            self.pruned = now
        }
        let (key, point) = (counter.hashValue, Point(time: now, value: value))
        guard var track = self.tracks[key], now - track.last.time <= Self.ageMax, value >= track.last.value else {
            if self.tracks[key] != nil || self.tracks.count < Self.tracksMax {
                self.tracks[key] = Track(base: point, next: point, last: point)
            }
            return nil
        }
        if now - track.next.time >= Self.step { (track.base, track.next) = (track.next, point) }
        track.last = point
        self.tracks[key] = track
        let window = now - track.base.time
        guard window >= Self.windowMin else { return nil }
        return Rate(perSecond: (value - track.base.value) / (window / .seconds(1)), window: window)
    }
}

internal import Core

/// Computes the rates of requested counters from their earlier readings. Pure.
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
        /// The start of the next window.
        var next: Point
        var last: Point
    }

    /// The shortest window, and so the pause between the first two readings of a counter.
    static let windowMin = Duration.seconds(1)
    /// The step by which a window advances, so that concurrent clients do not shorten each other's windows.
    private static let step = Duration.seconds(10)
    /// The age beyond which a reading is too old to use.
    private static let ageMax = Duration.seconds(90)
    private static let tracksMax = 50_000

    /// The readings, keyed by a hash of pod and query, because the client controls the query's length.
    private var tracks: [Int: Track] = [:]
    private var pruned = Instant(nanosecondsSinceEpoch: 0)

    /// Records a reading and returns the rate; nil until there is a window, as after the first reading or a counter
    /// reset. While the table is full, new counters have no rate.
    mutating func rate(of counter: some Hashable, at value: Double, now: Instant) -> Rate? {
        if now - self.pruned > Self.ageMax {
            self.tracks = self.tracks.filter { now - $0.value.last.time <= Self.ageMax }
            self.pruned = now
        }
        let key = counter.hashValue
        let point = Point(time: now, value: value)
        guard var track = self.tracks[key], now - track.last.time <= Self.ageMax, value >= track.last.value else {
            if self.tracks[key] != nil || self.tracks.count < Self.tracksMax {
                self.tracks[key] = Track(base: point, next: point, last: point)
            }
            return nil
        }
        if now - track.next.time >= Self.step {
            track.base = track.next
            track.next = point
        }
        track.last = point
        self.tracks[key] = track
        let window = now - track.base.time
        guard window >= Self.windowMin else { return nil }
        return Rate(perSecond: (value - track.base.value) / (window / .seconds(1)), window: window)
    }
}

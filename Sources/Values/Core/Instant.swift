/// A moment of wall time, in nanoseconds since the Unix epoch.
///
/// Code that needs the current time is passed an `Instant` or a `WallClock`.
public struct Instant: Comparable, Hashable, Sendable {
    /// Nanoseconds since 1970-01-01T00:00:00Z.
    public var nanosecondsSinceEpoch: Int64

    /// Creates an instant from nanoseconds since the Unix epoch.
    public init(nanosecondsSinceEpoch: Int64) {
        self.nanosecondsSinceEpoch = nanosecondsSinceEpoch
    }

    /// The present moment on the system's clock.
    public static var now: Instant { SystemWallClock().now() }

    /// Whole seconds since the epoch, rounded down.
    public var secondsSinceEpoch: Int64 {
        let (quotient, remainder) = self.nanosecondsSinceEpoch.quotientAndRemainder(dividingBy: 1_000_000_000)
        return remainder < 0 ? quotient - 1 : quotient
    }

    /// The nanoseconds past the whole second, 0 to 999,999,999.
    package var nanosecondOfSecond: Int32 {
        let remainder = self.nanosecondsSinceEpoch % 1_000_000_000
        return Int32(remainder < 0 ? remainder + 1_000_000_000 : remainder)
    }

    public static func < (left: Instant, right: Instant) -> Bool {
        left.nanosecondsSinceEpoch < right.nanosecondsSinceEpoch
    }

    /// Returns the moment `duration` later, clamped to the range of `Instant`.
    public static func + (instant: Instant, duration: Duration) -> Instant {
        let sum = Int128(instant.nanosecondsSinceEpoch) + duration.attoseconds / 1_000_000_000
        return Instant(nanosecondsSinceEpoch: Int64(clamping: sum))
    }

    /// The moment `duration` earlier.
    public static func - (instant: Instant, duration: Duration) -> Instant {
        instant + (.zero - duration)
    }

    /// The time from `earlier` to `later`.
    public static func - (later: Instant, earlier: Instant) -> Duration {
        .nanoseconds(later.nanosecondsSinceEpoch) - .nanoseconds(earlier.nanosecondsSinceEpoch)
    }
}

extension Duration {
    /// The duration in whole nanoseconds, saturated at the range of `Int64` (292 years).
    package var nanoseconds: Int64 { Int64(clamping: self.attoseconds / 1_000_000_000) }
}

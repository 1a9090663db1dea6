internal import Glibc

/// The wall clock, which may jump. It is used only to derive unique member IDs and for token expiry.
package protocol EpochClock: Sendable {
    /// Whole seconds since 1970.
    func secondsSinceEpoch() -> Int64
}

/// The system's time of day.
package struct SystemEpochClock: EpochClock {
    /// Makes the clock.
    package init() {}

    package func secondsSinceEpoch() -> Int64 {
        Int64(time(nil))
    }
}

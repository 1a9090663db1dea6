package import Core
internal import Wire

extension MetaV1.Time {
    /// The moment, in whole seconds as JSON shows it.
    package init(_ instant: Instant) {
        self.init()
        // Set the field directly so that it is present even if it is zero: the epoch is a valid time.
        self.underlying[1] = .int(instant.secondsSinceEpoch)
    }

    /// The time as an `Instant`, clamped to the range of that type.
    package var instant: Instant { Instant(seconds: self.seconds, nanoseconds: self.nanos) }

    /// True if the timestamp is absent.
    package var isUnset: Bool { self.underlying.isEmpty }
}

extension MetaV1.MicroTime {
    /// The moment, in whole microseconds as JSON shows it.
    package init(_ instant: Instant) {
        self.init()
        self.underlying[1] = .int(instant.secondsSinceEpoch)
        self.nanos = instant.nanosecondOfSecond / 1000 * 1000
    }

    /// The time as an `Instant`, clamped to the range of that type.
    package var instant: Instant { Instant(seconds: self.seconds, nanoseconds: self.nanos) }
}

extension Instant {
    /// Creates an instant from the time since the Unix epoch, clamped to the range of `Instant`.
    fileprivate init(seconds: Int64, nanoseconds: Int32) {
        self.init(nanosecondsSinceEpoch: Int64(clamping: Int128(seconds) * 1_000_000_000 + Int128(nanoseconds)))
    }
}

package import Core
internal import Wire

extension MetaV1.Time {
    /// The moment, in whole seconds as JSON shows it.
    package init(_ instant: Instant) {
        self.init()
        // Set as a value, since the epoch is a moment, too.
        self.underlying[1] = .int(instant.secondsSinceEpoch)
    }

    /// The moment; held at the ends of the range of `Instant`.
    package var instant: Instant { Instant(seconds: self.seconds, nanoseconds: self.nanos) }

    /// No moment at all: what an absent timestamp is.
    package var isUnset: Bool { self.underlying.isEmpty }
}

extension MetaV1.MicroTime {
    /// The moment, in whole microseconds as JSON shows it.
    package init(_ instant: Instant) {
        self.init()
        self.underlying[1] = .int(instant.secondsSinceEpoch)
        self.nanos = instant.nanosecondOfSecond / 1000 * 1000
    }

    /// The moment; held at the ends of the range of `Instant`.
    package var instant: Instant { Instant(seconds: self.seconds, nanoseconds: self.nanos) }
}

extension Instant {
    /// So long after the Unix epoch; held at the ends of the range.
    fileprivate init(seconds: Int64, nanoseconds: Int32) {
        self.init(nanosecondsSinceEpoch: Int64(clamping: Int128(seconds) * 1_000_000_000 + Int128(nanoseconds)))
    }
}

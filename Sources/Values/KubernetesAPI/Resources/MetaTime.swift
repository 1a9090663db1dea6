extension MetaV1.Time {
    /// The moment, in whole seconds as JSON shows it.
    public init(_ instant: Instant) {
        self.init()
        // Set the field directly so that it is present even if it is zero: the epoch is a valid time.
        self.underlying[FieldNumber.Time.seconds] = .int(instant.secondsSinceEpoch)
    }

    /// The time as an `Instant`, clamped to the range of that type.
    public var instant: Instant { Instant(seconds: self.seconds, nanoseconds: self.nanos) }

    /// True if the timestamp is absent.
    public var isUnset: Bool { self.underlying.isEmpty }
}

extension MetaV1.MicroTime {
    /// The moment, in whole microseconds as JSON shows it.
    public init(_ instant: Instant) {
        self.init()
        self.underlying[FieldNumber.Time.seconds] = .int(instant.secondsSinceEpoch)
        self.nanos = instant.nanosecondOfSecond / 1000 * 1000
    }

    /// The time as an `Instant`, clamped to the range of that type.
    public var instant: Instant { Instant(seconds: self.seconds, nanoseconds: self.nanos) }
}

extension Instant {
    /// Creates an instant from the time since the Unix epoch, clamped to the range of `Instant`.
    fileprivate init(seconds: Int64, nanoseconds: Int32) {
        self.init(nanosecondsSinceEpoch: Int64(clamping: Int128(seconds) * 1_000_000_000 + Int128(nanoseconds)))
    }
}

extension MetaV1.Duration {
    /// Creates the API's form of a duration, which JSON shows as a text such as `1m30s`.
    public init(_ duration: Swift.Duration) { self.init(duration: duration.nanoseconds) }
}

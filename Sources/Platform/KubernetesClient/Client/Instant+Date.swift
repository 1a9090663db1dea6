public import FoundationEssentials

extension Instant {
    /// Creates the instant of a date, clamped to the range of `Instant`. A date that is not a number gives the epoch.
    public init(_ date: Date) {
        let nanoseconds = (date.timeIntervalSince1970 * 1e9).rounded()
        let limit: Int64 = nanoseconds.isNaN ? 0 : nanoseconds < 0 ? .min : .max
        self.init(nanosecondsSinceEpoch: Int64(exactly: nanoseconds) ?? limit)
    }

    /// The instant as a date, which is precise to about a microsecond.
    public var date: Date {
        Date(timeIntervalSince1970: Double(self.secondsSinceEpoch) + Double(self.nanosecondOfSecond) / 1e9)
    }
}

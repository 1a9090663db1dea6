internal import Core

/// A moment: what `timestamp(x)` gives, from year 1 to 9999 (google.protobuf.Timestamp).
package struct CELTimestamp: Hashable, Sendable, Comparable {
    /// The seconds since the Unix epoch.
    package let seconds: Int64
    /// The nanoseconds past the whole second, 0 to 999,999,999.
    package let nanoseconds: Int32

    /// Creates a timestamp; nil outside the years 1 to 9999, or if `nanoseconds` is out of range.
    package init?(seconds: Int64, nanoseconds: Int32 = 0) {
        guard TimeText.range.contains(seconds), (0..<1_000_000_000).contains(nanoseconds) else { return nil }
        self.seconds = seconds
        self.nanoseconds = nanoseconds
    }

    /// Parses an RFC 3339 timestamp; nil if the text is invalid.
    package init?(_ text: String) {
        // CEL takes `t` and `z` as well.
        guard let time = TimeText.decode(text) ?? TimeText.decode(text.uppercased()) else { return nil }
        self.init(seconds: time.seconds, nanoseconds: time.nanoseconds)
    }

    package static func < (left: Self, right: Self) -> Bool {
        (left.seconds, left.nanoseconds) < (right.seconds, right.nanoseconds)
    }

    /// Returns the timestamp `duration` later; nil if that is out of range.
    func advanced(by duration: CELDuration) -> CELTimestamp? {
        let (quotient, remainder) = duration.nanoseconds.quotientAndRemainder(dividingBy: 1_000_000_000)
        var seconds = self.seconds + quotient
        var nanoseconds = Int64(self.nanoseconds) + remainder
        if nanoseconds < 0 {
            seconds = seconds - 1
            nanoseconds = nanoseconds + 1_000_000_000
        }
        if nanoseconds >= 1_000_000_000 {
            seconds = seconds + 1
            nanoseconds = nanoseconds - 1_000_000_000
        }
        return CELTimestamp(seconds: seconds, nanoseconds: Int32(nanoseconds))
    }

    /// The duration since another timestamp; nil on overflow.
    func distance(from other: CELTimestamp) -> CELDuration? {
        let (scaled, isOver) = (self.seconds - other.seconds).multipliedReportingOverflow(by: 1_000_000_000)
        let (sum, isSumOver) = scaled.addingReportingOverflow(Int64(self.nanoseconds) - Int64(other.nanoseconds))
        return isOver || isSumOver ? nil : CELDuration(nanoseconds: sum)
    }

    /// RFC 3339 in UTC, with no more digits of a fraction than it takes.
    package var text: String {
        TimeText.encode(seconds: self.seconds, nanoseconds: self.nanoseconds, fraction: .shortest)
    }
}

internal import Core
internal import FoundationEssentials

extension Instant {
    /// This instant as a `Date`, for the X.509 and JWT libraries.
    var date: Date {
        Date(timeIntervalSince1970: Double(self.nanosecondsSinceEpoch) / 1e9)
    }

    /// Converts a `Date`, rounding down to the second: certificates and tokens hold no fractions.
    init(secondsOf date: Date) {
        let seconds = date.timeIntervalSince1970.rounded(.down)
        // Int64 nanoseconds overflow in the year 2262, but certificates may expire in 9999 ("never").
        let bounded = min(max(seconds, -9_000_000_000), 9_000_000_000)
        self.init(nanosecondsSinceEpoch: Int64(bounded) * 1_000_000_000)
    }
}

internal import Wire

extension Google.Timestamp {
    /// Since the Unix epoch; a moment that 64 bits cannot hold, such as a time that was never set, is 0.
    var nanoseconds: Int64 {
        let (whole, overflow) = self.seconds.multipliedReportingOverflow(by: 1_000_000_000)
        let (sum, sumOverflow) = whole.addingReportingOverflow(Int64(self.nanos))
        return overflow || sumOverflow ? 0 : sum
    }
}

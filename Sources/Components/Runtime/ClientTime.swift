extension Google.Timestamp {
    /// Nanoseconds since the Unix epoch; 0 for a time that does not fit in 64 bits, such as one that was never set.
    var nanoseconds: Int64 {
        let (whole, overflow) = self.seconds.multipliedReportingOverflow(by: 1_000_000_000)
        let (sum, sumOverflow) = whole.addingReportingOverflow(Int64(self.nanos))
        return overflow || sumOverflow ? 0 : sum
    }
}

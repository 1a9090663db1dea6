/// The durations of a trial's repetitions.
struct TrialResult: Sendable {
    var durations: [Duration]
    /// An additional remark.
    var note: String
    /// The processes' anonymous memory, if measured.
    var anonymousBytes = 0

    private var median: Duration { self.durations.sorted()[self.durations.count / 2] }

    var summary: String {
        self.durations.map { "\($0.seconds, decimals: 3) s" }.joined(separator: ", ") + "; " + self.note
    }

    /// Returns the ratios of this result's medians to another's.
    func comparison(with other: TrialResult) -> String {
        let time = "time x\(self.median.seconds / max(other.median.seconds, 1e-9), decimals: 2)"
        guard self.anonymousBytes > 0, other.anonymousBytes > 0 else { return time }
        return time
            + ", anonymous memory x\(Double(self.anonymousBytes) / Double(other.anonymousBytes), decimals: 2)"
    }
}

internal import Core
internal import KubernetesAPI

/// A node on which a pod finds room once others have gone.
struct PreemptionCandidate: Sendable {
    var node: String
    /// Those that have to go, the most important first; never empty.
    var victims: [ScheduledPod]
    /// The number of victims whose eviction violates a PodDisruptionBudget.
    var violations: Int

    /// The best of several does the least harm: it breaks the fewest budgets, then ends no pod as important as others
    /// do, then the least importance in all, then the fewest pods, and then those that have run the shortest.
    static func best(of candidates: [PreemptionCandidate]) -> PreemptionCandidate? {
        candidates.map { (candidate: $0, harm: $0.harm) }.min { $0.harm < $1.harm }?.candidate
    }

    private var harm: (Int, Int32, Int64, Int, Int64) {
        let highest = self.victims.map(\.priority).max() ?? .min
        // No priority is below 0 here, so that more pods never do less harm.
        let sum = self.victims.reduce(0) { $0 + Int64($1.priority) - Int64(Int32.min) }
        let started = self.victims.filter { $0.priority == highest }.map(\.startTime).min()
        // The complement reverses the order as a negation would, and has a value for the earliest time, too.
        return (self.violations, highest, sum, self.victims.count, ~(started?.nanosecondsSinceEpoch ?? .max))
    }
}

extension ScheduledPod {
    /// Comes first where some pods can stay: the greater priority, then the longer run.
    func isMoreImportant(than other: ScheduledPod) -> Bool {
        (-Int64(self.priority), self.startTime, self.key) < (-Int64(other.priority), other.startTime, other.key)
    }
}

internal import Core
internal import KubernetesAPI

/// A node on which a pod finds room once others have gone.
struct PreemptionCandidate: Sendable {
    var node: String
    /// The pods to evict, the most important first.
    var victims: [ScheduledPod]
    /// The number of victims whose eviction violates a PodDisruptionBudget.
    var violations: Int

    /// Returns the least harmful candidate: by fewest budget violations, then lowest highest victim priority, then
    /// lowest sum of priorities, then fewest victims, and then the victims that have run for the shortest time.
    static func best(of candidates: [PreemptionCandidate]) -> PreemptionCandidate? {
        candidates.map { (candidate: $0, harm: $0.harm) }.min { $0.harm < $1.harm }?.candidate
    }

    private var harm: (Int, Int32, Int64, Int, Int64) {
        let highest = self.victims.map(\.priority).max() ?? .min
        // Priorities are shifted to be non-negative, so that more victims never count as less harm.
        let sum = self.victims.reduce(0) { $0 + Int64($1.priority) - Int64(Int32.min) }
        let started = self.victims.filter { $0.priority == highest }.map(\.startTime).min()
        // The complement reverses the order as a negation would, and has a value for the earliest time, too.
        return (self.violations, highest, sum, self.victims.count, ~(started?.nanosecondsSinceEpoch ?? .max))
    }
}

extension ScheduledPod {
    /// True if this pod is spared before the other: it has the higher priority, or else has run longer.
    func isMoreImportant(than other: ScheduledPod) -> Bool {
        (-Int64(self.priority), self.startTime, self.key) < (-Int64(other.priority), other.startTime, other.key)
    }
}

internal import ClientSession
internal import History
internal import KubernetesAPI

/// The times at which a workload was well, according to its history.
struct HealthRecord {
    /// The way in which a kind shows that it is well.
    private enum Proof {
        /// Its pods are ready, as the function tells of one version.
        case readiness((Manifest) -> Bool)
        /// Its last run has succeeded. The next one may be hours away, so the time that has passed proves nothing.
        case success
    }

    /// A workload that has been ready for this many seconds after a change was not broken by it.
    private static let provingTime: Int64 = 300

    private let proof: Proof
    private let writes: [PastChange]
    private let now: Int64

    /// Nil for a kind that runs no pods.
    /// - Parameter writes: those of the workload, the oldest first.
    init?(kind: String, writes: [PastChange], now: Int64) {
        switch kind {
        case "CronJob": self.proof = .success
        case "Pod": self.proof = .readiness { CoreV1.Pod(viewing: $0.json).isReady }
        case "Deployment", "StatefulSet", "DaemonSet": self.proof = .readiness { $0.podCounts.areRolledOut }
        case "ReplicaSet", "ReplicationController":
            self.proof = .readiness { $0.podCounts.wanted > 0 && $0.podCounts.ready >= $0.podCounts.wanted }
        // A Job is well only once it has ended, after which no change can break it.
        case "Job": self.proof = .readiness { _ in false }
        default: return nil
        }
        self.writes = writes
        self.now = now
    }

    /// True if the workload was well just before a change, and has not proved to be so after it.
    func isEnded(by change: PastChange) -> Bool {
        let before = self.writes.last { $0.revision < change.revision }?.object ?? self.writes.first?.previous
        guard let before, let present = self.writes.last?.subject else { return false }
        switch self.proof {
        case .readiness(let isReady):
            let later = self.writes.filter { $0.revision > change.revision }
            let ends = later.dropFirst().map { $0.time ?? self.now } + [self.now]
            let hasLasted = zip(later, ends).contains { write, end in
                write.object.map(isReady) == true && end.minus(write.time ?? self.now) >= Self.provingTime
            }
            return isReady(before) && !hasLasted
        case .success:
            let former = BatchV1.CronJob(viewing: before.json).status
            guard let success = former.lastSuccessfulTime, success.seconds >= former.lastScheduleTime?.seconds ?? 0
            else { return false }
            let latest = BatchV1.CronJob(viewing: present.json).status.lastSuccessfulTime ?? success
            return latest.seconds <= change.time ?? self.now
        }
    }
}

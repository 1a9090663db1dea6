internal import Core
internal import KubernetesAPI

extension JobPass {
    /// The Job's outcome by the current counts; nil while it is still running. If several criteria are met at once,
    /// failure takes precedence.
    var outcome: JobOutcome? { self.failure ?? self.success }

    /// The deadline set by `activeDeadlineSeconds`.
    var deadline: Instant? {
        guard !self.isSuspended, let seconds = self.job.spec.activeDeadlineSeconds,
            let start = self.updated.status.startTime
        else { return nil }
        return start.instant + .seconds(Int(seconds))
    }

    private var failure: JobOutcome? {
        let spec = self.job.spec
        if let policy = spec.podFailurePolicy {
            let matches = self.pods.all.lazy.filter(self.pods.isFailed).compactMap(policy.match)
            if let match = matches.first(where: { $0.action == .failJob }) {
                return JobOutcome(isSuccess: false, reason: "PodFailurePolicy", message: match.message)
            }
        }
        if self.failed > Int(spec.backoffLimit ?? 6) || self.hasTooManyRestarts { return .backoffLimitExceeded }
        if let deadline = self.deadline, self.now >= deadline { return .deadlineExceeded }
        guard let failedIndexes = self.failedIndexes, failedIndexes.count > 0 else { return nil }
        if let limit = spec.maxFailedIndexes, failedIndexes.count > Int(limit) { return .maxFailedIndexesExceeded }
        return failedIndexes.count + self.succeeded >= Int(spec.completions ?? 0) ? .failedIndexes : nil
    }

    /// True if the container restarts under `restartPolicy: OnFailure` have reached the Job's `backoffLimit`.
    private var hasTooManyRestarts: Bool {
        guard self.job.spec.template.spec.restartPolicy == .onFailure else { return false }
        let running = self.pods.all.filter { $0.status.phase == .running || $0.status.phase == .pending }
        let containers = running.flatMap { $0.status.initContainerStatuses + $0.status.containerStatuses }
        let restarts = containers.reduce(0) { $0 + Int($1.restartCount) }
        return restarts >= max(1, Int(self.job.spec.backoffLimit ?? 6))
    }

    private var success: JobOutcome? {
        let completions = self.job.spec.completions.map { Int($0) }
        if let policy = self.job.spec.successPolicy,
            let rule = policy.match(self.completedIndexes, completions: completions ?? 0)
        {
            return JobOutcome(isSuccess: true, reason: "SuccessPolicy", message: "Matched rules at index \(rule)")
        }
        // Without a number of completions, one success ends the job when the rest has ended too.
        let isComplete = completions.map { self.succeeded >= $0 } ?? (self.succeeded > 0 && self.pods.active.isEmpty)
        return isComplete ? .completed : nil
    }
}

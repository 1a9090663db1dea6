internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// One reconciliation of a Job: the pods to count, create and delete, and the resulting status.
struct JobPass {
    /// The maximum number of pods that are recorded in the status and lose their finalizer in one pass.
    private static let releasesMax = 500

    let job: BatchV1.Job
    let pods: JobPods
    let now: Instant
    /// The job with its new status.
    private(set) var updated: BatchV1.Job
    var result = Reconciliation()
    /// Successes, those not yet counted included.
    private(set) var succeeded = 0
    /// Failures, those not yet counted included.
    private(set) var failed = 0
    private(set) var completedIndexes: IndexSet
    /// The indexes that are not retried; nil without `backoffLimitPerIndex`.
    private(set) var failedIndexes: IndexSet?
    /// Under `backoffLimitPerIndex`, the last failed pod of each index that has no replacement yet. It is retained
    /// until then, because the replacement continues its failure count.
    private(set) var predecessors: [Int: CoreV1.Pod] = [:]

    private var noted: BatchV1.UncountedTerminatedPods
    private var dismissed: Set<String> = []
    private var deletions: [Write] = []
    private var creations: [Write] = []

    init(_ job: BatchV1.Job, _ pods: JobPods, now: Instant) {
        self.job = job
        self.pods = pods
        self.now = now
        self.updated = job
        self.noted = job.status.uncountedTerminatedPods ?? BatchV1.UncountedTerminatedPods()
        self.completedIndexes = IndexSet(job.status.completedIndexes, limit: Int(job.spec.completions ?? 0))
        if job.status.startTime == nil, !self.isSuspended { self.updated.status.startTime = MetaV1.Time(now) }
        self.countReleased()
        self.countEnded()
    }

    var isSuspended: Bool { self.job.spec.suspend ?? false }
    var isIndexed: Bool { self.job.spec.completionMode == .indexed }

    // MARK: Counting

    /// Counts the pods that were recorded as uncounted earlier and have since lost their finalizer.
    private mutating func countReleased() {
        let isReleased = { [pods] (uid: String) in !pods.isHeld(uid) }
        let status = self.updated.status
        self.updated.status.succeeded = status.succeeded.plus(Int32(self.noted.succeeded.count(where: isReleased)))
        self.updated.status.failed = status.failed.plus(Int32(self.noted.failed.count(where: isReleased)))
        self.noted.succeeded.removeAll(where: isReleased)
        self.noted.failed.removeAll(where: isReleased)
    }

    private mutating func countEnded() {
        let known = Set(self.noted.succeeded + self.noted.failed)
        let succeeded = self.pods.held.filter { $0.status.phase == .succeeded }
        let failed = self.pods.held.filter(self.pods.isFailed)
        self.succeeded = Int(self.updated.status.succeeded) + self.noted.succeeded.count
        self.succeeded += succeeded.count { !known.contains($0.metadata.uid) }
        self.failed = Int(self.updated.status.failed) + self.noted.failed.count
        self.failed += failed.count { !known.contains($0.metadata.uid) && self.counts($0) }
        guard self.isIndexed else { return }
        // Two pods of one index are one success.
        self.completedIndexes = self.completedIndexes.union(IndexSet(succeeded.compactMap(self.pods.index)))
        self.succeeded = self.completedIndexes.count
        if let limit = self.job.spec.backoffLimitPerIndex { self.countFailedIndexes(failed, limit: Int(limit)) }
    }

    private mutating func countFailedIndexes(_ failed: [CoreV1.Pod], limit: Int) {
        let before = IndexSet(self.job.status.failedIndexes ?? "", limit: Int(self.job.spec.completions ?? 0))
        let last = failed.filter { pod in
            let rule = self.job.spec.podFailurePolicy?.match(pod)
            return rule?.action == .failIndex || (rule?.action != .ignore && pod.indexFailures.counted >= limit)
        }
        let failedIndexes = before.union(IndexSet(last.compactMap(self.pods.index)))
        self.failedIndexes = failedIndexes
        let settled = self.completedIndexes.union(failedIndexes)
        let active = Set(self.pods.active.compactMap(self.pods.index))
        for pod in failed {
            guard let index = self.pods.index(of: pod), !settled.contains(index), !active.contains(index) else {
                continue
            }
            let isLater = self.predecessors[index].map { other in
                (other.indexFailures.total, JobPods.end(other)) <= (pod.indexFailures.total, JobPods.end(pod))
            }
            if isLater ?? true { self.predecessors[index] = pod }
        }
    }

    /// True if a failure of this pod counts against the Job.
    private func counts(_ pod: CoreV1.Pod) -> Bool {
        self.pods.isPart(pod) && self.job.spec.podFailurePolicy?.match(pod)?.action != .ignore
    }

    // MARK: Deciding

    /// The desired number of active pods.
    private var wantedActive: Int {
        let parallelism = Int(self.job.spec.parallelism ?? 1)
        guard let completions = self.job.spec.completions else {
            // After the first success no more are started; those that run may end.
            return self.succeeded > 0 ? self.pods.active.count : parallelism
        }
        return min(parallelism, max(0, Int(completions) - self.succeeded))
    }

    /// The number of pods to start, unless the Job is backing off.
    var missing: Int {
        self.wantedActive - self.pods.active.count - (self.pods.areReplacedLate ? self.pods.terminating.count : 0)
    }

    /// The active pods to delete: those beyond the desired number, and those with a duplicate or invalid index.
    var surplus: [CoreV1.Pod] {
        let active = self.pods.active
        let excess = active.count - self.wantedActive
        let parts = self.isIndexed ? Set(active.compactMap(self.pods.index)).count : active.count
        guard excess > 0 || parts < active.count else { return [] }
        let order = DeletionOrder(related: active, now: self.now).sorted(active)
        var taken: Set<Int> = []
        let needless = order.reversed().filter { pod in
            self.isIndexed && !(self.pods.index(of: pod).map { taken.insert($0).inserted } ?? false)
        }
        let uids = Set(needless.map(\.metadata.uid))
        return needless + order.filter { !uids.contains($0.metadata.uid) }.prefix(max(0, excess - needless.count))
    }

    /// Returns the lowest indexes that are not completed, failed or running.
    func openIndexes(atMost count: Int) -> [Int] {
        let working = self.pods.active + (self.pods.areReplacedLate ? self.pods.terminating : [])
        let taken = self.completedIndexes.union(self.failedIndexes ?? IndexSet())
            .union(IndexSet(working.compactMap(self.pods.index)))
        return taken.missing(below: Int(self.job.spec.completions ?? 0), atMost: count)
    }

    mutating func suspendOrResume() {
        let wasSuspended = self.job.status.conditions.contains { $0.type == .suspended && $0.status == .true }
        if self.isSuspended {
            self.dismiss(self.pods.active)
            // A Job without `completions` is complete once it has a success and no active pod.
            let willComplete = self.job.spec.completions == nil && self.succeeded > 0
            guard !wasSuspended, !willComplete else { return }
            self.updated.status.startTime = nil
            self.updated.status.set(
                .suspended,
                value: .true,
                reason: "JobSuspended",
                message: "Job suspended",
                now: self.now
            )
            self.result.events.append(
                EventNote(object: self.job, type: .normal, reason: "Suspended", message: "Job suspended")
            )
        } else if wasSuspended {
            // `activeDeadlineSeconds` counts from the start time.
            self.updated.status.startTime = MetaV1.Time(self.now)
            self.updated.status.set(
                .suspended,
                value: .false,
                reason: "JobResumed",
                message: "Job resumed",
                now: self.now
            )
            self.result.events.append(
                EventNote(object: self.job, type: .normal, reason: "Resumed", message: "Job resumed")
            )
        }
    }

    /// Deletes pods that are no longer needed, without counting them as failures.
    mutating func dismiss(_ pods: [CoreV1.Pod]) {
        self.dismissed.formUnion(pods.map(\.metadata.uid))
        self.delete(pods)
    }

    private mutating func delete(_ pods: [CoreV1.Pod]) {
        let job = self.job
        self.deletions += pods.map { .delete($0, of: job) }
    }

    /// Makes a pod, for an index where the job has them.
    mutating func create(index: Int? = nil) {
        self.creations.append(self.creation(index: index))
    }

    // MARK: Writing

    /// Orders the writes: a pod must be recorded in the status before its finalizer is removed, and a pod that is not
    /// to count as a failure must lose its finalizer before it is deleted.
    /// - Parameter outcome: the Job's outcome, if decided. The Job is finished once no pod is left and all are counted.
    mutating func finish(_ outcome: JobOutcome?) {
        if let outcome {
            self.updated.status.set(
                outcome.interimType,
                value: .true,
                reason: outcome.reason,
                message: outcome.message,
                now: self.now
            )
            if outcome.isSuccess { self.dismiss(self.pods.active) } else { self.delete(self.pods.active) }
        }
        let releases = self.release(outcome)
        self.updated.status.uncountedTerminatedPods = self.noted
        if self.isIndexed {
            self.updated.status.succeeded = Int32(self.completedIndexes.count)
            self.updated.status.completedIndexes = self.completedIndexes.text
            self.updated.status.failedIndexes = self.failedIndexes?.text
        }
        self.pods.count(into: &self.updated.status)
        let isCounted = self.pods.held.isEmpty && self.noted.succeeded.isEmpty && self.noted.failed.isEmpty
        if let outcome, isCounted, self.pods.active.isEmpty, self.pods.terminating.isEmpty { self.end(outcome) }
        if releases.isEmpty, self.deletions.isEmpty, !self.creations.isEmpty { return self.createBeforeStatus() }
        if self.updated.status != self.job.status { self.result.writes.append(.updateStatus(self.updated)) }
        self.result.writes += releases + self.deletions + self.creations
    }

    /// Creates the pods first, as Kubernetes does: some clients look for a Job's pod right after they have created it.
    private mutating func createBeforeStatus() {
        self.result.writes += self.creations
        self.result.conclusion = { [job, updated, count = self.creations.count] failure in
            var updated = updated
            if failure == nil { updated.status.active = updated.status.active.plus(Int32(count)) }
            return updated.status == job.status ? nil : .updateStatus(updated).tolerating(.notFound)
        }
    }

    /// Records the finished pods and removes their finalizers; if the Job is ending, it does so for all pods.
    private mutating func release(_ outcome: JobOutcome?) -> [Write] {
        let known = Set(self.noted.succeeded + self.noted.failed)
        let dismissed = self.pods.held.filter { self.dismissed.contains($0.metadata.uid) }
        let others = self.pods.held.filter { !self.dismissed.contains($0.metadata.uid) }
        let over = others.filter { pod in
            if outcome != nil || pod.status.phase == .succeeded { return true }
            let predecessor = self.pods.index(of: pod).flatMap { self.predecessors[$0] }
            return self.pods.isFailed(pod) && predecessor?.metadata.uid != pod.metadata.uid
        }.prefix(Self.releasesMax)
        for pod in over where !known.contains(pod.metadata.uid) {
            if pod.status.phase == .succeeded {
                // A pod of an indexed Job is tracked by its index instead.
                if !self.isIndexed { self.noted.succeeded.append(pod.metadata.uid) }
            } else if self.pods.isFailed(pod) || outcome?.isSuccess == false, self.counts(pod) {
                // What still runs when the job fails, fails with it.
                self.noted.failed.append(pod.metadata.uid)
            }
        }
        return (over + dismissed).map(Write.releaseFromJob)
    }

    private mutating func end(_ outcome: JobOutcome) {
        self.updated.status.set(
            outcome.finalType,
            value: .true,
            reason: outcome.reason,
            message: outcome.message,
            now: self.now
        )
        guard outcome.isSuccess else {
            return self.result.events.append(
                EventNote(object: self.job, type: .warning, reason: outcome.reason, message: outcome.message)
            )
        }
        self.updated.status.completionTime = MetaV1.Time(self.now)
        if let completions = self.job.spec.completions, self.updated.status.succeeded > completions {
            let message = "Too many succeeded pods running after completion count reached"
            self.result.events.append(
                EventNote(object: self.job, type: .warning, reason: "TooManySucceededPods", message: message)
            )
        }
        self.result.events.append(
            EventNote(object: self.job, type: .normal, reason: "Completed", message: "Job completed")
        )
    }
}

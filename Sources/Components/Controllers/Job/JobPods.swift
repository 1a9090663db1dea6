internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// A Job's pods, grouped by state.
///
/// A finished pod is counted exactly once, even across crashes: its UID is recorded in the Job's status, then its
/// finalizer is removed, and then the record becomes part of the count.
struct JobPods {
    let all: [CoreV1.Pod]
    /// The pods that are running or about to run.
    let active: [CoreV1.Pod]
    /// The pods that still have the tracking finalizer, and so are not counted yet.
    let held: [CoreV1.Pod]
    /// True if pods are replaced only once they have ended, because their outcome is not known before.
    let areReplacedLate: Bool

    private let heldUIDs: Set<String>
    /// The number of indexes; nil where pods have none.
    private let indexCount: Int?

    init(_ pods: [CoreV1.Pod], of job: BatchV1.Job) {
        self.all = pods
        self.active = pods.filter(\.isActive)
        self.held = pods.filter { $0.metadata.finalizers.contains(JobLabels.finalizer) }
        self.heldUIDs = Set(self.held.map(\.metadata.uid))
        self.areReplacedLate = job.spec.podReplacementPolicy == .failed || job.spec.podFailurePolicy != nil
        self.indexCount = job.spec.completionMode == .indexed ? Int(job.spec.completions ?? 0) : nil
    }

    var terminating: [CoreV1.Pod] { self.all.filter(\.isTerminating) }

    /// Sets the numbers of the pods that have not ended.
    func count(into status: inout BatchV1.JobStatus) {
        status.active = Int32(self.active.count)
        status.ready = Int32(self.active.count(where: \.isReady))
        status.terminating = Int32(self.terminating.count)
    }

    func isHeld(_ uid: String) -> Bool { self.heldUIDs.contains(uid) }

    /// True if the pod has failed. A terminating pod also counts as failed, unless pods are replaced late.
    func isFailed(_ pod: CoreV1.Pod) -> Bool {
        if pod.status.hasTerminalPhase || self.areReplacedLate { return pod.status.phase == .failed }
        return pod.metadata.deletionTimestamp != nil
    }

    /// True if the pod has a valid completion index, or the Job is not indexed.
    func isPart(_ pod: CoreV1.Pod) -> Bool { self.indexCount == nil || self.index(of: pod) != nil }

    /// The completion index of a pod of an indexed job.
    func index(of pod: CoreV1.Pod) -> Int? {
        guard let count = self.indexCount, let text = pod.metadata.annotations[JobLabels.completionIndex],
            let index = Int(text), (0..<count).contains(index)
        else { return nil }
        return index
    }

    /// The time of the latest pod failure.
    var lastFailure: Instant? {
        self.all.filter { $0.status.phase == .failed }.map(Self.end).max()
    }

    /// Failures since the last success, of the pods that are still there.
    var failuresInARow: Int {
        let lastSuccess = self.all.filter { $0.status.phase == .succeeded }.map(Self.end).max()
        return self.all.count { pod in
            pod.status.phase == .failed && (lastSuccess.map { Self.end(pod) > $0 } ?? true)
        }
    }

    /// The finish time of a terminated pod.
    static func end(_ pod: CoreV1.Pod) -> Instant {
        let ends = pod.status.containerStatuses.compactMap { $0.state.terminated?.finishedAt.instant }
        return ends.max() ?? pod.metadata.deletionTimestamp?.instant ?? pod.metadata.creationTimestamp.instant
    }
}

package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Runs a Job's pods until the required number have succeeded.
package struct JobController: Controller {
    package static let name = "job-controller"
    /// The `managedBy` value of the Jobs that this controller manages.
    private static let manager = "kubernetes.io/job-controller"
    /// The maximum number of pods created or deleted in one pass.
    private static let burstMax = 500
    private static let backoff = Backoff(first: .seconds(10), max: .seconds(600))

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(BatchV1.Job.self),
            .dependents(CoreV1.Pod.self, of: BatchV1.Job.self) { $0.spec.selector },
            Watch(CoreV1.Namespace.resource) { change, world in
                guard change.metadata.isDeleting else { return [] }
                return world.list(BatchV1.Job.self, namespace: change.metadata.name).map { ObjectKey($0.metadata) }
            },
        ]
    }

    /// True if the Job's pods are still counted: it is neither finished nor being deleted.
    static func isTracked(_ job: BatchV1.Job) -> Bool { job.status.end == nil && !job.metadata.isDeleting }

    /// True if another controller manages the Job and its pods (`managedBy`).
    static func isForeign(_ job: BatchV1.Job) -> Bool { job.spec.managedBy ?? Self.manager != Self.manager }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let job = world.get(BatchV1.Job.self, key), job.status.end == nil, !Self.isForeign(job),
            let selector = try? LabelSelector(job.spec.selector), !selector.isEverything
        else { return Reconciliation() }
        let claim = Claim<CoreV1.Pod>(by: job, selector: selector, finalizer: JobLabels.finalizer, world)
        guard claim.writes.isEmpty else { return Reconciliation(claim.writes) }
        let pods = JobPods(claim.owned, of: job)
        // While the garbage collector deletes the Job's pods, only its status follows them.
        guard !job.metadata.isDeleting else {
            var updated = job
            pods.count(into: &updated.status)
            return Reconciliation(updated == job ? [] : [.updateStatus(updated).tolerating(.notFound)])
        }
        // A namespace's Jobs are deleted only after its pods, so a pod that waited for its replacement would block it.
        if world.isTerminating(namespace: key.namespace) {
            return Reconciliation(pods.held.map(Write.releaseFromJob))
        }
        var pass = JobPass(job, pods, now: now)
        let outcome = JobOutcome(decided: job.status) ?? pass.outcome
        if outcome == nil {
            pass.suspendOrResume()
            if !pass.isSuspended { self.scale(&pass, now: now) }
        }
        pass.finish(outcome)
        return pass.result
    }

    private func scale(_ pass: inout JobPass, now: Instant) {
        if let deadline = pass.deadline { pass.result.requeue(at: deadline) }
        let surplus = pass.surplus
        guard surplus.isEmpty else { return pass.dismiss(Array(surplus.prefix(Self.burstMax))) }
        let missing = min(pass.missing, Self.burstMax)
        guard missing > 0 else { return }
        // With `backoffLimitPerIndex`, each index has its own back-off.
        if pass.failedIndexes == nil {
            let pause = Self.backoff.delay(afterFailures: pass.pods.failuresInARow)
            if let last = pass.pods.lastFailure?.happened(by: now), now < last + pause {
                return pass.result.requeue(at: last + pause)
            }
        }
        guard pass.isIndexed else {
            for _ in 0..<missing { pass.create() }
            return
        }
        for index in pass.openIndexes(atMost: missing) {
            if let predecessor = pass.predecessors[index] {
                let last = JobPods.end(predecessor).happened(by: now)
                let moment = last + Self.backoff.delay(afterFailures: predecessor.indexFailures.total + 1)
                guard now >= moment else {
                    pass.result.requeue(at: moment)
                    continue
                }
            }
            pass.create(index: index)
        }
    }
}

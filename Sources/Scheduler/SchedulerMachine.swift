internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The scheduling cycle without its I/O: changes of objects and results of writes go in, the next step comes out.
///
/// A pod goes queued → assumed → bound. An assumed pod counts on its node, and is forgotten if its binding fails.
struct SchedulerMachine: Sendable {
    /// The result of one poll of the scheduling queue.
    enum Step: Sendable {
        /// Answered by the pod's change, or by `bindingFailed`.
        case bind(CoreV1.Pod, node: String)
        /// The pod's claims are to have their volumes on its node before it is bound.
        case selectNode([CoreV1.PersistentVolumeClaim])
        /// `withdrawsNomination`: the pod counts on no node any more.
        case report(CoreV1.Pod, message: String, withdrawsNomination: Bool)
        /// The pod is in flight until `didPreempt` or `preemptionFailed`.
        case preempt(CoreV1.Pod, PreemptionCandidate, outdone: [CoreV1.Pod], message: String, plugins: Set<String>)
        case wait(until: Instant)
        case idle
    }

    private let schedulerName: String
    private var cluster = ClusterState()
    private var queue = SchedulingQueue()
    private var random: SeededGenerator

    /// - Parameter seed: chooses between nodes that are equally good.
    init(schedulerName: String, seed: UInt64) {
        self.schedulerName = schedulerName
        self.random = SeededGenerator(seed: seed)
    }

    // MARK: Changes

    mutating func podChanged(from old: CoreV1.Pod?, to new: CoreV1.Pod?, now: Instant) {
        guard let pod = new ?? old else { return }
        // After a relist, a pod and its successor of the same name come as one change.
        if let old, old.metadata.uid != pod.metadata.uid {
            self.remove(old, now: now)
            return self.podChanged(from: nil, to: pod, now: now)
        }
        guard new != nil, pod.status.phase != "Succeeded", pod.status.phase != "Failed" else {
            return self.remove(pod, now: now)
        }
        let key = ObjectKey(pod.metadata)
        guard pod.spec.nodeName.isEmpty else {
            self.cluster.place(pod, on: pod.spec.nodeName, isAssumed: false)
            self.queue.remove(key)
            let isPlaced = old?.spec.nodeName.isEmpty ?? true
            if isPlaced || old?.metadata.labels != pod.metadata.labels { self.queue.wake(.podPlaced, now: now) }
            return
        }
        let nominated = pod.status.nominatedNodeName
        if nominated != old?.status.nominatedNodeName ?? "" { self.cluster.nominate(pod, to: nominated) }
        if self.isResponsible(for: pod) {
            // An assumed pod stays in flight there.
            self.queue.set(pod, now: now)
        } else if pod.metadata.deletionTimestamp != nil {
            self.queue.remove(key)
        }
    }

    mutating func nodeChanged(from old: CoreV1.Node?, to new: CoreV1.Node?, now: Instant) {
        guard let new else {
            if let old { self.cluster.removeNode(old.metadata.name) }
            return self.queue.wake(.nodeGone, now: now)
        }
        self.cluster.set(new)
        // Heartbeats, which are most changes of nodes, help nobody.
        let isSame =
            old.map { old in
                old.spec == new.spec && old.metadata.labels == new.metadata.labels
                    && old.status.allocatable == new.status.allocatable
            } ?? false
        if !isSame { self.queue.wake(.node, now: now) }
    }

    mutating func volumesChanged(now: Instant, _ change: (inout VolumeState) -> Void) {
        change(&self.cluster.volumes)
        self.queue.wake(.volume, now: now)
    }

    mutating func budgetChanged(_ key: ObjectKey, to budget: PolicyV1.PodDisruptionBudget?) {
        self.cluster.budgets[key] = budget
    }

    mutating func namespaceChanged(_ name: String, labels: [String: String]?) {
        self.cluster.setNamespace(name, labels: labels)
    }

    private mutating func remove(_ pod: CoreV1.Pod, now: Instant) {
        let key = ObjectKey(pod.metadata)
        let tookRoom =
            !pod.spec.nodeName.isEmpty || self.cluster.isAssumed(pod) || self.cluster.nomination(of: key) != nil
        self.cluster.removePod(key)
        self.queue.remove(key)
        if tookRoom { self.queue.wake(.podGone, now: now) }
    }

    private func isResponsible(for pod: CoreV1.Pod) -> Bool {
        let name = pod.spec.schedulerName.isEmpty ? "default-scheduler" : pod.spec.schedulerName
        return name == self.schedulerName && pod.metadata.deletionTimestamp == nil && pod.spec.schedulingGates.isEmpty
    }

    // MARK: Decisions

    /// Decides about the next pod that is due.
    mutating func step(now: Instant) -> Step {
        switch self.queue.next(now: now) {
        case .wait(let until): return .wait(until: until)
        case .idle: return .idle
        case .pod(let key):
            guard let pod = self.queue.pod(key) else { preconditionFailure("\(key) is next, but not in the queue") }
            return self.decide(ScheduledPod(pod), now: now)
        }
    }

    private mutating func decide(_ scheduled: ScheduledPod, now: Instant) -> Step {
        let (pod, key) = (scheduled.pod, scheduled.key)
        let decision = SchedulingDecision(scheduled, self.cluster, random: &self.random)
        switch decision.outcome {
        case .node(let node):
            let waiting = self.cluster.volumes.waiting(of: scheduled)
            guard waiting.isEmpty else {
                self.queue.unschedulable(key, plugins: [VolumeBinding.name], now: now)
                return .selectNode(waiting.compactMap { VolumeState.selecting(node, for: $0) })
            }
            self.cluster.place(pod, on: node, isAssumed: true)
            return .bind(pod, node: node)
        case .unschedulable(let message, let plugins):
            if case .candidate(let candidate)? = decision.preemption {
                let outdone = self.cluster.outdone(by: scheduled, on: candidate.node)
                self.cluster.nominate(pod, to: candidate.node)
                return .preempt(pod, candidate, outdone: outdone, message: message, plugins: plugins)
            }
            self.queue.unschedulable(key, plugins: plugins, now: now)
            guard case .refused(_, false)? = decision.preemption else {
                return .report(pod, message: message, withdrawsNomination: false)
            }
            self.cluster.nominate(pod, to: "")
            return .report(pod, message: message, withdrawsNomination: true)
        }
    }

    // MARK: Results of writes

    /// Forgets an assumed pod; unless it is gone, it is tried again after its back-off.
    mutating func bindingFailed(of pod: CoreV1.Pod, isGone: Bool, now: Instant) {
        let key = ObjectKey(pod.metadata)
        // The watch may have told by now that the pod is bound after all, or gone.
        guard self.cluster.isAssumed(pod) else { return }
        self.cluster.removePod(key)
        if isGone { self.queue.remove(key) } else { self.retry(pod, now: now) }
        self.queue.wake(.podGone, now: now)
    }

    /// The victims are being deleted, and the pod waits for their end.
    mutating func didPreempt(for pod: CoreV1.Pod, plugins: Set<String>, now: Instant) {
        guard self.isQueued(pod) else { return }
        self.queue.unschedulable(ObjectKey(pod.metadata), plugins: plugins, now: now)
    }

    mutating func preemptionFailed(for pod: CoreV1.Pod, now: Instant) {
        self.retry(pod, now: now)
    }

    /// False once the pod is bound, deleted or replaced, which may be before the result of a write for it comes.
    private func isQueued(_ pod: CoreV1.Pod) -> Bool {
        self.queue.pod(ObjectKey(pod.metadata))?.metadata.uid == pod.metadata.uid
    }

    private mutating func retry(_ pod: CoreV1.Pod, now: Instant) {
        guard self.isQueued(pod) else { return }
        self.cluster.nominate(pod, to: pod.status.nominatedNodeName)
        self.queue.failed(ObjectKey(pod.metadata), now: now)
    }
}

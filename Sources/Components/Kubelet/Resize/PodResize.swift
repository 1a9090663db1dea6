internal import Core
internal import KubernetesAPI

/// The in-place resize of a pod (KEP-1287, KEP-5419).
///
/// A pod has three sizes: the one that its spec *wants*, the one that the node has *allocated*, and the one that is
/// *actuated* in its cgroups. The rest of the kubelet sees only the allocated one. PodResizePending reports a
/// difference between the first two, and PodResizeInProgress one between the last two.
struct PodResize: Sendable {
    /// The outcome of resize admission.
    enum Admission: Hashable, Sendable {
        case granted
        /// The node has no room for now. `cause` is the check that failed, such as `OutOfcpu`.
        case deferred(cause: String, message: String)
        /// The resize can never be granted on this node.
        case infeasible(message: String)
    }

    /// A running container that has other resources than were allocated to it.
    struct Change {
        let container: ObservedContainer
        /// True if the resize policy requires a restart for a resource that differs.
        let needsRestart: Bool
        /// The new memory limit in bytes, if it is lower than before.
        let loweredMemory: Int64?

        init?(
            of running: ObservedContainer,
            from old: ContainerSize,
            to new: ContainerSize,
            policies: [CoreV1.ContainerResizePolicy]
        ) {
            let changed = new.effective.differences(from: old.effective)
            guard !changed.isEmpty || !new.own.differences(from: old.own).isEmpty else { return nil }
            self.container = running
            self.needsRestart = policies.contains { policy in
                changed.contains(policy.resourceName.rawValue) && policy.restartPolicy == .restartContainer
            }
            self.loweredMemory = PodResize.lowered(
                from: old.effective.limit(of: "memory"),
                to: new.effective.limit(of: "memory")
            )
        }
    }

    /// The content of one of the two resize conditions.
    struct Condition: Hashable, Sendable {
        /// The generation of the pod that asked for the resize.
        var generation: Int64
        var reason = ""
        var message = ""
    }

    /// A deferred resize is retried whenever a pod frees resources, and at this interval in case the node has grown.
    private static let admissionInterval = Duration.seconds(30)
    private static let backOff = ExpiringBackoff(first: .seconds(1), max: .seconds(10))

    private(set) var pending: Condition?
    private(set) var inProgress: Condition?
    /// True from a change of the wanted size until admission has answered.
    private(set) var isUndecided = false
    /// The pod-level `allocatedResources` and `resources` of the status.
    private(set) var totals: Totals
    private(set) var wanted: CoreV1.Pod
    /// The last request for admission, until it is answered. Answers to earlier ones may come before.
    private var asked: CoreV1.Pod?
    private var askAt: Instant?
    private var allocated: CoreV1.PodSpec
    private var actuated: CoreV1.PodSpec
    /// True until the pod's cgroup has the allocated size. After a failure it may have neither of the sizes.
    private var isCgroupStale = false
    /// The size that is being actuated.
    private var applying: CoreV1.PodSpec?
    private var applyAt: Instant?
    private var backOff = Self.backOff

    /// - Parameter pod: the pod with its allocated size.
    init(_ pod: CoreV1.Pod) {
        self.wanted = pod
        self.allocated = pod.spec
        self.actuated = pod.spec
        self.totals = Totals(allocated: pod.spec, actuated: pod.spec)
        for condition in pod.status.conditions {
            let content = Condition(
                generation: condition.observedGeneration,
                reason: condition.reason,
                message: condition.message
            )
            if condition.type == .podResizePending {
                self.pending = content
                self.isUndecided = true
            }
            if condition.type == .podResizeInProgress {
                self.inProgress = content
                self.isCgroupStale = true
            }
        }
    }

    var dueMoments: [Instant?] { [self.askAt, self.applyAt] }

    /// True while no container may start, because the pod's cgroup may be too small for it. A resize that has failed
    /// holds nothing up.
    var holdsStarts: Bool { self.applying != nil || (self.isCgroupStale && self.applyAt == nil) }

    // MARK: Admission

    /// Records a new version of the pod.
    /// - Returns: that version with the allocated size.
    mutating func propose(_ pod: CoreV1.Pod) -> CoreV1.Pod {
        if !pod.spec.hasSize(of: self.wanted.spec) {
            self.isUndecided = true
            self.asked = nil
        }
        self.wanted = pod
        return self.allocatedPod
    }

    private var allocatedPod: CoreV1.Pod {
        var pod = self.wanted
        pod.spec = pod.spec.withSize(of: self.allocated)
        return pod
    }

    /// Asks for the wanted size. A return to the allocated size is asked for too, which withdraws a deferred resize.
    mutating func planAdmission(now: Instant, into actions: inout [PodAction]) {
        guard self.asked == nil, self.isUndecided || (self.askAt.map { $0 <= now } ?? false) else { return }
        self.asked = self.wanted
        self.askAt = nil
        actions.append(.admitResize(self.wanted))
    }

    /// Takes an answer. Even a grant that is no longer wanted counts, so that pod and node agree on the allocation.
    /// - Returns: the pod with its new size, if the allocation has changed.
    mutating func receive(_ admission: Admission, of pod: CoreV1.Pod, now: Instant, into actions: inout [PodAction])
        -> CoreV1.Pod?
    {
        if self.asked == pod {
            self.asked = nil
            self.isUndecided = false
        }
        var condition = Condition(generation: pod.metadata.generation)
        let cause: String
        self.askAt = nil
        switch admission {
        case .granted:
            self.pending = nil
            guard !pod.spec.hasSize(of: self.allocated) else { return nil }
            self.allocated = pod.spec
            self.inProgress = condition
            self.isCgroupStale = true
            self.applyAt = nil
            self.backOff = Self.backOff
            self.totals = Totals(allocated: self.allocated, actuated: self.actuated)
            actions.append(.event(.normal("ResizeStarted", condition.eventMessage("started", pod.spec))))
            return self.allocatedPod
        case .deferred(let check, let message):
            cause = check
            condition.reason = "Deferred"
            condition.message = message
            self.askAt = now + Self.admissionInterval
        case .infeasible(let message):
            cause = "Infeasible"
            condition.reason = "Infeasible"
            condition.message = message
        }
        if self.pending?.reason != condition.reason || self.pending?.generation != condition.generation {
            actions.append(.event(.warning("Resize\(condition.reason)", condition.eventMessage(cause, pod.spec))))
        }
        self.pending = condition
        return nil
    }

    // MARK: Actuation

    /// Takes the next step of a resize in progress. Containers that need a restart stop first, since they might not fit
    /// into the pod's new cgroup. Then the cgroups change, and then those containers start again.
    /// - Parameter isBusy: true while a container is being started or stopped.
    /// - Returns: the containers to stop now.
    mutating func planActuation(_ changes: [Change], isBusy: Bool, now: Instant, into actions: inout [PodAction])
        -> [ObservedContainer]
    {
        guard let condition = self.inProgress, !self.isUndecided, self.applying == nil, self.applyAt ?? now <= now
        else { return [] }
        let restarts = changes.filter(\.needsRestart).map(\.container)
        guard restarts.isEmpty, !isBusy else { return restarts }
        guard self.isCgroupStale || !changes.isEmpty else {
            self.inProgress = nil
            let message = Condition(generation: condition.generation).eventMessage("completed", self.allocated)
            actions.append(.event(.normal("ResizeCompleted", message)))
            return []
        }
        var request = ResizeRequest(containers: changes.map(\.container.name))
        for change in changes { request.loweredMemory[change.container.name] = change.loweredMemory }
        request.loweredPodMemory = Self.lowered(
            from: self.actuated.enforcedLimits["memory"],
            to: self.allocated.enforcedLimits["memory"]
        )
        self.applying = self.allocated
        self.applyAt = nil
        actions.append(.applyResources(request))
        return []
    }

    mutating func didApply(_ result: Result<Void, OperationError>, now: Instant, into actions: inout [PodAction]) {
        guard let applied = self.applying.take(), var condition = self.inProgress else { return }
        let isCurrent = applied.hasSize(of: self.allocated)
        switch result {
        case .success:
            self.actuated = applied
            self.isCgroupStale = !isCurrent
            self.totals = Totals(allocated: self.allocated, actuated: applied)
        case .failure(let error):
            guard isCurrent else { return }
            self.backOff.advance(failure: now, now: now)
            self.applyAt = self.backOff.retry(after: now)
            condition.reason = "Error"
            condition.message = error.description
            guard condition != self.inProgress else { return }
            self.inProgress = condition
            actions.append(.event(.warning("ResizeError", condition.eventMessage("error", applied))))
        }
    }

    /// Returns a new limit in bytes if it is lower than the old one, or there was none.
    private static func lowered(from old: Quantity?, to new: Quantity?) -> Int64? {
        guard let new, old.map({ new < $0 }) ?? true else { return nil }
        return new.value
    }
}

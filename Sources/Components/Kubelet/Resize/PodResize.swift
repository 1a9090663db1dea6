internal import Core
internal import KubernetesAPI
internal import Wire

/// The in-place resize of a pod (KEP-1287): proposed in the spec, admitted by the node, then applied to the containers.
struct PodResize: Sendable {
    /// The outcome of resize admission.
    enum Admission: Hashable, Sendable {
        case granted
        /// The resources are in use by other pods for now.
        case deferred
        /// The resize can never be granted on this node.
        case infeasible
    }

    /// A running container that has other resources than were allocated to it.
    struct Change {
        let container: ObservedContainer
        /// True if the resize policy requires a restart for a resource that differs.
        let needsRestart: Bool

        init?(of running: ObservedContainer, from given: CoreV1.ResourceRequirements, to container: CoreV1.Container) {
            let changed = ["cpu", "memory"].filter { name in
                given.requests[name] != container.resources.requests[name]
                    || given.limits[name] != container.resources.limits[name]
            }
            guard !changed.isEmpty else { return nil }
            self.container = running
            self.needsRestart = container.resizePolicy.contains { policy in
                changed.contains(policy.resourceName.rawValue) && policy.restartPolicy == .restartContainer
            }
        }
    }

    /// The wait after an admission that was deferred, and after a change that failed.
    private static let retryInterval = Duration.seconds(10)

    private(set) var status = CoreV1.PodResizeStatus.unset
    private(set) var retryAt: Instant?
    /// The pod with the resources that it asks for, until they are allocated.
    private var proposed: CoreV1.Pod?
    private var isAwaitingAdmission = false
    /// The pod's cgroup does not have the allocated resources yet.
    private var isCgroupStale = false
    private var isApplying = false

    /// Records the resources that a new spec asks for, if they differ from the allocated ones.
    /// - Returns: the new pod, but with the currently allocated resources.
    mutating func propose(_ wanted: CoreV1.Pod, allocated: DesiredPod) -> CoreV1.Pod {
        let granted = Self.replaceResources(of: wanted) { allocated.container($0)?.resources }
        if granted.spec == wanted.spec {
            self.proposed = nil
            if !self.isCgroupStale { self.status = .unset }
        } else if self.proposed?.spec != wanted.spec {
            self.proposed = wanted
            self.status = .unset
            self.retryAt = nil
        }
        return granted
    }

    /// Asks for admission and applies what was admitted.
    /// - Returns: the containers that are to be restarted for it now.
    mutating func plan(_ changes: [Change], now: Instant, into actions: inout [PodAction]) -> [ObservedContainer] {
        guard self.retryAt ?? now <= now else { return [] }
        if let proposed = self.proposed, !self.isAwaitingAdmission, self.status != .infeasible {
            self.isAwaitingAdmission = true
            actions.append(.admitResize(proposed))
        }
        guard !self.isApplying else { return [] }
        let lasting = changes.filter { !$0.needsRestart }.map(\.container.name)
        if self.isCgroupStale || !lasting.isEmpty {
            self.isApplying = true
            actions.append(.applyResources(containers: lasting))
            return []
        }
        if self.proposed == nil, changes.isEmpty { self.status = .unset }
        return changes.map(\.container)
    }

    /// - Returns: the pod with its new resources if the resize was granted; otherwise nil.
    mutating func receive(_ admission: Admission, of asked: CoreV1.Pod, now: Instant) -> CoreV1.Pod? {
        self.isAwaitingAdmission = false
        // The answer is ignored if the spec has changed again in the meantime.
        guard let proposed = self.proposed, proposed.spec == asked.spec else { return nil }
        switch admission {
        case .granted:
            self.proposed = nil
            self.status = .inProgress
            self.isCgroupStale = true
            return proposed
        case .deferred:
            self.status = .deferred
            self.retryAt = now + Self.retryInterval
        case .infeasible: self.status = .infeasible
        }
        return nil
    }

    mutating func didApply(_ result: Result<Void, OperationError>, now: Instant, into actions: inout [PodAction]) {
        self.isApplying = false
        switch result {
        case .success: self.isCgroupStale = false
        case .failure(let error):
            self.retryAt = now + Self.retryInterval
            actions.append(.event(.warning("FailedResize", "error resizing pod: \(error)")))
        }
    }

    /// A pod that an earlier kubelet has started, with the resources that its status says its containers have.
    static func asStarted(_ pod: CoreV1.Pod) -> CoreV1.Pod {
        let statuses = pod.status.containerStatuses + pod.status.initContainerStatuses
        return Self.replaceResources(of: pod) { name in
            let resources = statuses.first { $0.name == name && !$0.containerID.isEmpty }?.resources
            // The API server validates the amounts in a spec, but not those in a status.
            let amounts = [resources?.requests, resources?.limits].compactMap { $0 }.flatMap(\.values)
            return amounts.contains { $0.amount.sign < 0 } ? nil : resources
        }
    }

    /// Returns the pod with each container's resources replaced by those that `resources` returns for its name, if any.
    private static func replaceResources(
        of pod: CoreV1.Pod,
        with resources: (String) -> CoreV1.ResourceRequirements?
    ) -> CoreV1.Pod {
        func replaced(_ container: CoreV1.Container) -> CoreV1.Container {
            var container = container
            if let known = resources(container.name) { container.resources = known }
            return container
        }
        var pod = pod
        pod.spec.containers = pod.spec.containers.map(replaced)
        pod.spec.initContainers = pod.spec.initContainers.map(replaced)
        return pod
    }
}

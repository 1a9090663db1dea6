internal import Core
internal import KubernetesAPI

/// Makes the conditions of a pod's status, keeping the moment of the last transition and what others have added.
struct PodConditions {
    let pod: CoreV1.Pod
    let previous: [CoreV1.PodCondition]
    let now: Instant

    private static let owned: [CoreV1.PodConditionType] = [
        .podReadyToStartContainers, .initialized, .ready, .containersReady, .podScheduled, .podResizePending,
        .podResizeInProgress, .allContainersRestarting,
    ]

    /// True if the kubelet alone owns this condition type.
    static func isOwn(_ type: CoreV1.PodConditionType) -> Bool { Self.owned.contains(type) }

    /// - Parameter sandboxProblem: the reason why containers cannot be started; nil if the sandbox is ready.
    func make(
        phase: CoreV1.PodPhase,
        sandboxProblem: String?,
        isInitialized: Bool,
        initContainers: [CoreV1.ContainerStatus],
        containers: [CoreV1.ContainerStatus]
    ) -> [CoreV1.PodCondition] {
        let containersReady = Self.readiness(
            phase: phase,
            containers: containers,
            sidecars: self.sidecars(initContainers)
        )
        let own = [
            self.condition(
                .podReadyToStartContainers,
                isTrue: sandboxProblem == nil,
                reason: sandboxProblem == nil ? "" : "PodSandboxNotReady",
                message: sandboxProblem ?? ""
            ),
            self.initialized(phase: phase, isInitialized: isInitialized, initContainers),
            self.ready(containersReady),
            self.condition(
                .containersReady,
                isTrue: containersReady.isTrue,
                reason: containersReady.reason,
                message: containersReady.message
            ),
            self.condition(.podScheduled, isTrue: true),
        ]
        return own + self.previous.filter { !Self.owned.contains($0.type) }
    }

    /// Returns the conditions of a resize, which exist only while they are true.
    func make(for resize: PodResize) -> [CoreV1.PodCondition] {
        let contents: [(CoreV1.PodConditionType, PodResize.Condition?)] = [
            (.podResizePending, resize.pending), (.podResizeInProgress, resize.inProgress),
        ]
        return contents.compactMap { type, content in
            guard let content else { return nil }
            var condition = self.condition(type, isTrue: true, reason: content.reason, message: content.message)
            if !self.previous.contains(where: { $0.type == type && $0.reason == content.reason }) {
                condition.lastTransitionTime = MetaV1.Time(self.now)
            }
            condition.lastProbeTime = condition.lastTransitionTime
            condition.observedGeneration = content.generation
            return condition
        }
    }

    /// Returns the condition of a pod that has a `RestartAllContainers` rule.
    func restarting(_ isUnderWay: Bool, phase: CoreV1.PodPhase) -> CoreV1.PodCondition {
        let type = CoreV1.PodConditionType.allContainersRestarting
        if phase == .succeeded { return self.condition(type, isTrue: false, reason: "PodCompleted") }
        if phase == .failed { return self.condition(type, isTrue: false, reason: "PodFailed") }
        guard isUnderWay else { return self.condition(type, isTrue: false) }
        let message = "container exited with restart policy rule"
        return self.condition(type, isTrue: true, reason: "RestartAllContainersStarted", message: message)
    }

    private struct Judgement {
        var isTrue: Bool
        var reason = ""
        var message = ""
    }

    private func sidecars(_ statuses: [CoreV1.ContainerStatus]) -> [CoreV1.ContainerStatus] {
        let names = Set(self.pod.spec.initContainers.filter(\.isSidecar).map(\.name))
        return statuses.filter { names.contains($0.name) }
    }

    private func initialized(
        phase: CoreV1.PodPhase,
        isInitialized: Bool,
        _ statuses: [CoreV1.ContainerStatus]
    ) -> CoreV1.PodCondition {
        if phase == .succeeded { return self.condition(.initialized, isTrue: true, reason: "PodCompleted") }
        if isInitialized || statuses.isEmpty { return self.condition(.initialized, isTrue: true) }
        let started = Set(self.sidecars(statuses).filter { $0.started == true }.map(\.name))
        let names = statuses.filter { !$0.ready && !started.contains($0.name) }.map(\.name)
        let text = "containers with incomplete status: [\(names.joined(separator: " "))]"
        return self.condition(.initialized, isTrue: false, reason: "ContainersNotInitialized", message: text)
    }

    private static func readiness(
        phase: CoreV1.PodPhase,
        containers: [CoreV1.ContainerStatus],
        sidecars: [CoreV1.ContainerStatus]
    ) -> Judgement {
        if phase == .succeeded { return Judgement(isTrue: false, reason: "PodCompleted") }
        if phase == .failed { return Judgement(isTrue: false, reason: "PodFailed") }
        let unready = (sidecars + containers).filter { !$0.ready }.map(\.name)
        guard !unready.isEmpty else { return Judgement(isTrue: true) }
        let text = "containers with unready status: [\(unready.joined(separator: " "))]"
        return Judgement(isTrue: false, reason: "ContainersNotReady", message: text)
    }

    private func ready(_ containersReady: Judgement) -> CoreV1.PodCondition {
        guard containersReady.isTrue else {
            return self.condition(
                .ready,
                isTrue: false,
                reason: containersReady.reason,
                message: containersReady.message
            )
        }
        let gates = self.pod.spec.readinessGates.map(\.conditionType)
        let conditions = Dictionary(self.previous.map { ($0.type, $0) }) { first, _ in first }
        let messages = gates.compactMap { gate -> String? in
            guard let condition = conditions[gate] else {
                return "corresponding condition of pod readiness gate \"\(gate)\" does not exist."
            }
            return condition.status == .true
                ? nil : "the status of pod readiness gate \"\(gate)\" is not \"True\", but \(condition.status)"
        }
        guard messages.isEmpty else {
            return self.condition(
                .ready,
                isTrue: false,
                reason: "ReadinessGatesNotReady",
                message: messages.joined(separator: ", ")
            )
        }
        return self.condition(.ready, isTrue: true)
    }

    private func condition(
        _ type: CoreV1.PodConditionType,
        isTrue: Bool,
        reason: String = "",
        message: String = ""
    ) -> CoreV1.PodCondition {
        var condition = CoreV1.PodCondition()
        condition.type = type
        condition.status = isTrue ? .true : .false
        condition.reason = reason
        condition.message = message
        let old = self.previous.first { $0.type == type }
        if let old, old.status == condition.status {
            condition.lastTransitionTime = old.lastTransitionTime
        } else {
            condition.lastTransitionTime = MetaV1.Time(self.now)
        }
        return condition
    }
}

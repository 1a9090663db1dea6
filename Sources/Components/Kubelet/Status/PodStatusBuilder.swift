internal import Core
internal import KubernetesAPI

/// Computes a pod's status from its spec, its observed state and its containers' waiting reasons. Pure.
struct PodStatusBuilder {
    let pod: CoreV1.Pod
    let initContainers: [CoreV1.Container]
    let containers: [CoreV1.Container]
    let ephemeralContainers: [CoreV1.Container]
    let restartPolicy: CoreV1.RestartPolicy
    let observation: PodObservation
    let tracks: [String: ContainerTrack]
    let node: NodeFacts
    /// The status as last computed, which supplies the transition times.
    let previous: CoreV1.PodStatus
    /// The reason why the kubelet itself terminated the pod.
    let failure: WaitingReason?
    /// True if all containers have exited and none will restart.
    let isOver: Bool
    let isLeaving: Bool
    let now: Instant
    /// True if the containers are stopped for a node shutdown. They are not ready then, even while they still run.
    var isSuspended = false
    /// The restart of all containers; nil for a pod that has no rule for it.
    var restart: PodRestart?
    /// True if the spec asks for other resources than those of `pod`.
    var isResizePending = false

    /// The sandbox that containers run in.
    private var sandbox: ObservedSandbox? {
        self.observation.sandboxes.first.flatMap { $0.isReady ? $0 : nil }
    }

    private var sandboxProblem: String? {
        // The message of a pod that has ended does not change when its sandbox is removed, which would cost a write.
        if !self.isOver, self.observation.sandboxes.isEmpty { return "no pod sandbox exists" }
        return self.isOver || self.sandbox == nil ? "pod sandbox is not ready" : nil
    }

    private var lifecycle: PodLifecycle {
        PodLifecycle(
            initContainers: self.initContainers,
            containers: self.containers,
            ephemeralContainers: self.ephemeralContainers,
            restartPolicy: self.restartPolicy,
            observation: self.observation,
            tracks: self.tracks
        )
    }

    func build() -> CoreV1.PodStatus {
        var status = self.previous
        let isInitialized = self.lifecycle.isInitialized(in: self.observation.sandboxes.first?.id)
        status.initContainerStatuses = self.statuses(of: self.initContainers, old: self.previous.initContainerStatuses)
        status.containerStatuses = self.statuses(of: self.containers, old: self.previous.containerStatuses)
        status.ephemeralContainerStatuses = self.statuses(
            of: self.ephemeralContainers,
            old: self.previous.ephemeralContainerStatuses
        )
        status.phase = self.phase(status, isInitialized: isInitialized)
        let conditionsPhase = self.isDeletedWhilePending(status) ? .pending : status.phase
        let wasInitialized = isInitialized || status.containerStatuses.contains(where: \.hasRun)
        if self.isOver, wasInitialized || self.hasPassedLastInitContainer(status) {
            status.containerStatuses = status.containerStatuses.map(Self.ended)
        }
        if self.isOver { status.initContainerStatuses = Self.ended(initContainers: status.initContainerStatuses) }
        if let failure = self.failure, status.hasTerminalPhase {
            status.reason = failure.reason
            status.message = failure.message
        }
        self.fillAddresses(&status)
        if status.qosClass.isEmpty { status.qosClass = CoreV1.PodQOSClass.of(self.pod.spec) }
        let conditions = PodConditions(
            pod: self.pod,
            previous: self.previous.conditions,
            now: self.now
        )
        status.conditions = conditions.make(
            phase: conditionsPhase,
            sandboxProblem: self.sandboxProblem,
            isInitialized: wasInitialized,
            initContainers: status.initContainerStatuses,
            containers: status.containerStatuses
        )
        if let restart = self.restart {
            let isCleared = PodRestart.containers(in: self.observation, tracks: self.tracks).isEmpty
            status.conditions.append(conditions.restarting(restart.isUnderWay && !isCleared, phase: status.phase))
        }
        // Only the init containers' statuses and the conditions' messages have the order of the spec.
        status.containerStatuses.sort { $0.name < $1.name }
        status.ephemeralContainerStatuses.sort { $0.name < $1.name }
        return status
    }

    // MARK: Phase

    /// Returns the pod's phase. It becomes terminal only when the last container has exited, and then never changes.
    private func phase(_ status: CoreV1.PodStatus, isInitialized: Bool) -> CoreV1.PodPhase {
        if self.previous.hasTerminalPhase { return self.previous.phase }
        if self.isOver {
            if self.failure != nil { return .failed }
            if !self.isLeaving, let phase = self.lifecycle.terminalPhase { return phase }
            let ends = status.containerStatuses.map {
                $0.state.terminated?.exitCode ?? $0.lastState.terminated?.exitCode
            }
            return ends.allSatisfy { $0 == 0 } ? .succeeded : .failed
        }
        return isInitialized && status.containerStatuses.allSatisfy(\.hasRun) ? .running : .pending
    }

    /// True if the pod fails only because it is deleted before all of its containers have run. Kubernetes' kubelet sets
    /// that phase last (`TerminatePod`), so that the conditions keep the reasons of a pending pod.
    private func isDeletedWhilePending(_ status: CoreV1.PodStatus) -> Bool {
        guard self.isLeaving, self.failure == nil, !self.previous.hasTerminalPhase else {
            return false
        }
        return self.lifecycle.terminalPhase == nil && !status.containerStatuses.allSatisfy(\.hasRun)
    }

    /// True if it was the main containers' turn, even though the sidecars have stopped since.
    private func hasPassedLastInitContainer(_ status: CoreV1.PodStatus) -> Bool {
        guard let container = self.initContainers.last, let last = status.initContainerStatuses.last else {
            return false
        }
        return container.isSidecar ? last.hasRun : last.state.terminated?.exitCode == 0
    }

    private func fillAddresses(_ status: inout CoreV1.PodStatus) {
        status.hostIP = self.node.ips.first ?? ""
        status.hostIPs = self.node.ips.map { ip in CoreV1.HostIP { $0.ip = ip } }
        let ips = self.pod.spec.hostNetwork ? self.node.ips : self.sandbox?.ips ?? []
        // The last addresses stay in the status after the sandbox is gone.
        guard !ips.isEmpty else { return }
        status.podIP = ips[0]
        status.podIPs = ips.map { ip in CoreV1.PodIP { $0.ip = ip } }
    }

    // MARK: Containers

    private func statuses(
        of containers: [CoreV1.Container],
        old: [CoreV1.ContainerStatus]
    ) -> [CoreV1.ContainerStatus] {
        let byName = Dictionary(old.map { ($0.name, $0) }) { first, _ in first }
        return containers.map { self.status(of: $0, old: byName[$0.name]) }
    }

    private func status(of container: CoreV1.Container, old: CoreV1.ContainerStatus?) -> CoreV1.ContainerStatus {
        var status = CoreV1.ContainerStatus()
        status.name = container.name
        status.image = container.image
        status.volumeMounts = container.volumeMounts.map { self.status(of: $0, in: container) }
        let track = self.tracks[container.name] ?? ContainerTrack(name: container.name, role: .main)
        // An ephemeral container has no probes, so `started` is left unset and it is never ready.
        if track.role != .ephemeral { status.started = false }
        guard let latest = self.observation.latest(container.name) else {
            return self.statusWithoutContainer(container, status: status, track: track, old: old)
        }
        if !latest.image.isEmpty { status.image = latest.image }
        status.imageID = latest.imageID
        status.containerID = "\(self.node.runtimeName)://\(latest.id)"
        status.restartCount = latest.restartCount
        status.user = latest.user
        status.resources = latest.state == .running ? track.size?.own ?? container.resources : container.resources
        status.allocatedResources = container.resources.requests
        if let before = self.observation.previous(to: latest) {
            status.lastState.terminated = self.terminated(before)
        } else if let old, old.containerID == status.containerID || old.containerID.isEmpty {
            status.lastState = old.lastState
        }
        switch latest.state {
        case .running where !track.isStarting && !track.hasFailedPostStart:
            status.state.running = CoreV1.ContainerStateRunning {
                $0.startedAt = MetaV1.Time(latest.startedAt ?? latest.createdAt)
            }
            if track.role == .ephemeral { return status }
            let isTracked = track.probes?.containerID == latest.id
            status.started = isTracked ? track.probes?.isStarted ?? false : false
            status.ready = isTracked && track.role != .initial && !self.isSuspended && track.probes?.isReady == true
        case .exited:
            self.fillExited(&status, container: container, latest: latest, track: track)
        case .running, .created, .unknown:
            status.state.waiting = self.waiting(track)
        }
        return status
    }

    /// Returns a mount's status, which says whether the runtime could make it read-only recursively (KEP-3857).
    private func status(of mount: CoreV1.VolumeMount, in container: CoreV1.Container) -> CoreV1.VolumeMountStatus {
        var status = CoreV1.VolumeMountStatus()
        status.name = mount.name
        status.mountPath = mount.mountPath
        guard mount.readOnly else { return status }
        let achieved = self.observation.latest(container.name)?.recursiveReadOnlyPaths ?? []
        let isRecursive = mount.recursiveReadOnly == .enabled || achieved.contains(mount.mountPath)
        status.readOnly = true
        status.recursiveReadOnly = isRecursive ? .enabled : .disabled
        return status
    }

    private func fillExited(
        _ status: inout CoreV1.ContainerStatus,
        container: CoreV1.Container,
        latest: ObservedContainer,
        track: ContainerTrack
    ) {
        let terminated = self.terminated(latest)
        // An init container that has completed counts as ready.
        if track.role == .initial, latest.exitCode == 0 { status.ready = true }
        // A container that will not restart is reported as terminated, not as waiting.
        let comesAgain = self.lifecycle.restarts(container, after: latest)
        if comesAgain, !self.isOver, self.failure == nil, let problem = self.problem(track) {
            status.state.waiting = CoreV1.ContainerStateWaiting {
                $0.reason = problem.reason
                $0.message = problem.message
            }
            status.lastState.terminated = terminated
        } else {
            status.state.terminated = terminated
        }
    }

    /// Returns the status of a container that the runtime does not have yet, or no longer has.
    private func statusWithoutContainer(
        _ container: CoreV1.Container,
        status: CoreV1.ContainerStatus,
        track: ContainerTrack,
        old: CoreV1.ContainerStatus?
    ) -> CoreV1.ContainerStatus {
        var status = status
        // Nothing else would tell the next kubelet that the resources in the spec were not granted.
        if self.isResizePending { status.resources = container.resources }
        let isRestarting = self.restart?.isUnderWay == true
        if track.role == .initial, !isRestarting, let sandbox = self.observation.sandboxes.first,
            self.lifecycle.isInitialized(in: sandbox.id)
        {
            return Self.completed(status, old: old)
        }
        if let old {
            // A container that has run and is gone counts as a restart, unless it will not run again.
            let comesAgain = !old.containerID.isEmpty && !self.isOver && !self.isLeaving
            status.restartCount = comesAgain ? old.restartCount.plus(1) : old.restartCount
            status.lastState = old.state.terminated != nil ? old.state : old.lastState
            if old.state.running != nil {
                status.lastState = Self.unknownEnd(when: "the pod was deleted.  The container used to be Running")
            }
            if isRestarting, !old.containerID.isEmpty { status.lastState = Self.end(PodRestart.removal, exitCode: 137) }
            if self.isOver { status.state = status.lastState }
        }
        if status.state.terminated == nil {
            status.state.waiting = self.waiting(track, or: status.awaitsPodRestart ? PodRestart.removal : nil)
        }
        return status
    }

    /// Returns the status of an init container that the runtime has lost after the pod was initialized.
    private static func completed(_ status: CoreV1.ContainerStatus, old: CoreV1.ContainerStatus?)
        -> CoreV1.ContainerStatus
    {
        var completed = old ?? status
        completed.resources = status.resources
        completed.allocatedResources = [:]
        completed.ready = true
        completed.started = false
        guard completed.state.terminated?.exitCode != 0 else { return completed }
        let message =
            "Unable to get init container status from container runtime and pod has been initialized, "
            + "treat it as exited normally"
        completed.state = Self.end(WaitingReason("Completed", message), exitCode: 0)
        return completed
    }

    /// Returns a container's final status, because no container may be waiting in a terminated pod.
    private static func ended(_ status: CoreV1.ContainerStatus) -> CoreV1.ContainerStatus {
        var status = status
        if status.state.waiting != nil { status.state = Self.unknownEnd(when: "the pod was terminated") }
        return status
    }

    /// Returns the final statuses of init containers. Except for the first, those after the last run stay waiting.
    private static func ended(initContainers statuses: [CoreV1.ContainerStatus]) -> [CoreV1.ContainerStatus] {
        let count = (statuses.lastIndex(where: \.hasRun) ?? 0) + 1
        return statuses.prefix(count).map(Self.ended) + statuses.dropFirst(count)
    }

    private static func unknownEnd(when occasion: String) -> CoreV1.ContainerState {
        let message = "The container could not be located when \(occasion)"
        return Self.end(WaitingReason("ContainerStatusUnknown", message), exitCode: 137)
    }

    private static func end(_ reason: WaitingReason, exitCode: Int32) -> CoreV1.ContainerState {
        CoreV1.ContainerState {
            $0.terminated = CoreV1.ContainerStateTerminated {
                $0.reason = reason.reason
                $0.message = reason.message
                $0.exitCode = exitCode
            }
        }
    }

    private func waiting(_ track: ContainerTrack, or fallback: WaitingReason? = nil) -> CoreV1.ContainerStateWaiting {
        let usual = self.initContainers.isEmpty ? "ContainerCreating" : "PodInitializing"
        let reason = self.problem(track) ?? fallback ?? WaitingReason(usual)
        return CoreV1.ContainerStateWaiting {
            $0.reason = reason.reason
            $0.message = reason.message
        }
    }

    /// The reason why a container does not start. In a deleted pod, none is meant to.
    private func problem(_ track: ContainerTrack) -> WaitingReason? {
        self.isLeaving ? nil : track.image.problem ?? track.problem
    }

    private func terminated(_ container: ObservedContainer) -> CoreV1.ContainerStateTerminated {
        CoreV1.ContainerStateTerminated {
            $0.exitCode = container.exitCode
            $0.reason = container.reason
            if container.reason.isEmpty { $0.reason = container.exitCode == 0 ? "Completed" : "Error" }
            $0.message = container.message
            // A container that never started reports the epoch, as in Kubernetes.
            $0.startedAt = MetaV1.Time(container.startedAt ?? Instant(nanosecondsSinceEpoch: 0))
            $0.finishedAt = MetaV1.Time(container.finishedAt ?? container.createdAt)
            $0.containerID = "\(self.node.runtimeName)://\(container.id)"
        }
    }
}

extension CoreV1.ContainerStatus {
    var hasRun: Bool { self.state.running != nil || self.state.terminated != nil || self.lastState.terminated != nil }
}

internal import Core
internal import KubernetesAPI

/// Computes the pod's status from the state of the machine's parts.
extension PodMachine {
    /// True while the first container is being started. The status is held back then, so that one write reports the
    /// whole start. Kubernetes' kubelet also reports nothing until the postStart hook has finished.
    var isAboutToStart: Bool {
        guard self.phase.isRunning, self.runtime.observation?.containers.isEmpty ?? true else { return false }
        return self.containers.tracks.values.contains { $0.isStarting || $0.image.isInspecting }
    }

    /// True between the stop of a container whose image has changed, and its successor's start or first failure.
    /// Kubernetes' kubelet reports nothing meanwhile, so that the pod stays Ready unless a probe says otherwise.
    var isReplacingContainer: Bool {
        guard self.phase.isRunning, self.suspension == nil else { return false }
        let containers = self.desired.initContainers + self.desired.containers
        let isReplacing = containers.contains { container in
            guard let track = self.containers.tracks[container.name], track.isStarting || track.image.isUnderWay,
                let latest = self.runtime.observation?.latest(container.name)
            else { return false }
            return latest.id == track.stoppedForRestart && latest.hash != ContainerHash.of(container)
                && track.image.problem == nil
        }
        return isReplacing && containers.allSatisfy { $0.readinessProbe == nil }
    }

    /// Returns the status of a rejected pod, which has no container statuses.
    private func rejectedStatus(for failure: WaitingReason) -> CoreV1.PodStatus {
        CoreV1.PodStatus {
            $0.observedGeneration = self.observedGeneration
            $0.phase = .failed
            $0.reason = failure.reason
            $0.message = failure.message
            $0.startTime = self.status.startTime
            $0.qosClass = CoreV1.PodQOSClass.of(self.pod)
            $0.conditions = self.pod.status.conditions.filter { !PodConditions.isOwn($0.type) }
        }
    }

    func makeStatus(isOver: Bool, wall: Instant) -> CoreV1.PodStatus {
        let failure = self.phase.failure
        if let failure, failure.isRejection, self.runtime.observation?.containers.isEmpty ?? true {
            return self.rejectedStatus(for: failure.reason)
        }
        var previous = self.status
        // Conditions that others own, above all readiness gates, are taken from the Pod object.
        previous.conditions =
            previous.conditions.filter { PodConditions.isOwn($0.type) }
            + self.pod.status.conditions.filter { !PodConditions.isOwn($0.type) }
        // The DisruptionTarget condition is added when the pod has terminated, not while it is terminating.
        if isOver, let failure, failure.isDisruption {
            previous.conditions.removeAll { $0.type == .disruptionTarget }
            var condition = CoreV1.PodCondition(disruption: "TerminationByKubelet", failure.reason.message, at: wall)
            condition.observedGeneration = self.observedGeneration
            previous.conditions.append(condition)
        }
        var status = PodStatusBuilder(
            pod: self.pod,
            initContainers: self.desired.initContainers,
            containers: self.desired.containers,
            ephemeralContainers: self.desired.ephemeralContainers,
            restartPolicy: self.desired.restartPolicy,
            observation: self.runtime.observation ?? PodObservation(),
            tracks: self.containers.tracks,
            node: self.node,
            previous: previous,
            failure: failure?.reason,
            isOver: isOver,
            isLeaving: self.phase.termination?.isDeleted ?? false,
            now: wall,
            isSuspended: self.suspension != nil,
            restart: self.desired.mayRestartAll ? self.restart : nil,
            isResizePending: self.resize.pending != nil
        ).build()
        let showsTotals = self.node.features.has(.inPlacePodLevelResourcesVerticalScaling)
        status.allocatedResources = showsTotals ? self.resize.totals.allocated : [:]
        status.resources = showsTotals ? self.resize.totals.actuated : nil
        return self.acknowledging(status, isOver: isOver, wall: wall)
    }

    /// The generation that the status reports on (KEP-5067). Clients take a current generation without resize
    /// conditions for a completed resize, so a generation does not count before its resize was judged.
    var observedGeneration: Int64 {
        self.resize.isUndecided && self.phase.isRunning ? self.status.observedGeneration : self.pod.metadata.generation
    }

    /// Returns a status with the observed generation and the resize conditions, which must change together.
    func acknowledging(_ status: CoreV1.PodStatus, isOver: Bool, wall: Instant) -> CoreV1.PodStatus {
        var status = status
        var conditions = status.conditions
        status.observedGeneration = self.observedGeneration
        conditions.removeAll { $0.type == .podResizePending || $0.type == .podResizeInProgress }
        for index in conditions.indices where PodConditions.isOwn(conditions[index].type) {
            conditions[index].observedGeneration = status.observedGeneration
        }
        let maker = PodConditions(pod: self.pod, previous: self.status.conditions, now: wall)
        status.conditions = (isOver ? [] : maker.make(for: self.resize)) + conditions
        return status
    }
}

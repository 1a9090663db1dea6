internal import Core
internal import KubernetesAPI
internal import Wire

/// The pod's status, as the machine's parts add up to it.
extension PodMachine {
    /// The first container is being started: in a moment there is more to tell, and one write tells it all. Kubernetes'
    /// kubelet, too, says nothing before its post-start hook is through.
    var isAboutToStart: Bool {
        guard self.phase.isRunning, self.runtime.observation?.containers.isEmpty ?? true else { return false }
        return self.containers.tracks.values.contains { $0.isStarting || $0.image.isInspecting }
    }

    /// Of a pod that was not let in there is no more to tell: no container of it waits for anything.
    private func rejectedStatus(for failure: WaitingReason) -> CoreV1.PodStatus {
        CoreV1.PodStatus {
            $0.phase = "Failed"
            $0.reason = failure.reason
            $0.message = failure.message
            $0.startTime = self.status.startTime
            $0.qosClass = QualityOfService.of(self.pod.spec).rawValue
            $0.conditions = self.pod.status.conditions.filter { !PodConditions.isOwn($0.type) }
        }
    }

    func makeStatus(isOver: Bool, wall: Instant) -> CoreV1.PodStatus {
        let failure = self.phase.failure
        if let failure, failure.isRejection, self.runtime.observation?.containers.isEmpty ?? true {
            return self.rejectedStatus(for: failure.reason)
        }
        var previous = self.status
        // What others say of the pod, readiness gates above all, is theirs.
        previous.conditions =
            previous.conditions.filter { PodConditions.isOwn($0.type) }
            + self.pod.status.conditions.filter { !PodConditions.isOwn($0.type) }
        // A pod is called disrupted when it is over, not while it is being ended.
        if isOver, let failure, failure.isDisruption {
            previous.conditions.removeAll { $0.type == PodConditions.disruption }
            previous.conditions.append(PodConditions.disrupted(failure.reason.message, at: wall))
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
            now: wall
        ).build()
        if self.node.features.has(.inPlacePodVerticalScaling) {
            status.resize = isOver ? "" : self.resize.status.rawValue
        }
        return status
    }
}

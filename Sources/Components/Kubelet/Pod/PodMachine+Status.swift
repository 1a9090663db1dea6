internal import Core
internal import KubernetesAPI
internal import Wire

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
            $0.phase = .failed
            $0.reason = failure.reason
            $0.message = failure.message
            $0.startTime = self.status.startTime
            $0.qosClass = CoreV1.PodQOSClass.of(self.pod.spec)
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
            now: wall,
            isSuspended: self.suspension != nil
        ).build()
        if self.node.features.has(.inPlacePodVerticalScaling) {
            status.resize = isOver ? .unset : self.resize.status
        }
        return status
    }
}

internal import Core
internal import KubernetesAPI

/// The Deployment's status: replica counts and conditions.
extension Rollout {
    /// The deployment's status at `now`. `created`: the name of the replica set that is being made in this step.
    func status(created: String?, now: Instant) -> AppsV1.DeploymentStatus {
        var status = self.counts
        self.setAvailability(&status, now: now)
        if self.deployment.spec.paused {
            self.setPaused(&status, now: now)
        } else {
            self.setProgress(&status, created: created, now: now)
            self.setReplicaFailure(&status)
        }
        return status
    }

    /// The status that says why the new replica set could not be made; nil where it does so already.
    func status(withoutSet name: String, _ failure: String, now: Instant) -> AppsV1.DeploymentStatus? {
        guard self.tracksProgress else { return nil }
        var status = self.deployment.status
        let message = "Failed to create new replica set \"\(name)\": \(failure)"
        status.set(.progressing, value: .false, reason: "ReplicaSetCreateError", message: message, now: now)
        return status == self.deployment.status ? nil : status
    }

    /// The status with current replica counts and unchanged conditions.
    var counts: AppsV1.DeploymentStatus {
        var status = self.deployment.status
        let available = Self.availableReplicas(of: self.allSets)
        status.observedGeneration = self.deployment.metadata.generation
        status.replicas = Int32(clamping: Self.actualReplicas(of: self.allSets))
        status.updatedReplicas = Int32(clamping: self.newSet?.status.replicas ?? 0)
        status.readyReplicas = self.allSets.reduce(0) { $0.plus($1.status.readyReplicas) }
        status.availableReplicas = Int32(clamping: available)
        status.unavailableReplicas = Int32(clamping: max(0, Self.replicas(of: self.allSets) - available))
        status.terminatingReplicas = self.terminatingReplicas
        return status
    }

    /// The terminating pods of all ReplicaSets; nil while one has a status from before they were counted (KEP-3973).
    private var terminatingReplicas: Int32? {
        let statuses = self.allSets.map(\.status)
        guard statuses.allSatisfy({ $0.terminatingReplicas != nil || $0.observedGeneration == 0 }) else { return nil }
        return statuses.reduce(Int32(0)) { $0.plus($1.terminatingReplicas ?? 0) }
    }

    private func setAvailability(_ status: inout AppsV1.DeploymentStatus, now: Instant) {
        if Int(status.availableReplicas) >= self.desired - self.maxUnavailable {
            status.set(
                .available,
                value: .true,
                reason: "MinimumReplicasAvailable",
                message: "Deployment has minimum availability.",
                now: now
            )
        } else {
            status.set(
                .available,
                value: .false,
                reason: "MinimumReplicasUnavailable",
                message: "Deployment does not have minimum availability.",
                now: now
            )
        }
    }

    /// Copies a ReplicaSet's `ReplicaFailure` condition to the Deployment; the new ReplicaSet takes precedence.
    private func setReplicaFailure(_ status: inout AppsV1.DeploymentStatus) {
        let type = AppsV1.DeploymentConditionType.replicaFailure
        let sets = (self.newSet.map { [$0] } ?? []) + self.oldSets
        let failure = sets.lazy.flatMap(\.status.conditions).first { $0.type == .replicaFailure }
        let present = status.condition(type)
        if let failure, present?.status == failure.status, present?.reason == failure.reason { return }
        status.conditions.removeAll { $0.type == type }
        guard let failure else { return }
        status.conditions.append(
            AppsV1.DeploymentCondition {
                $0.type = type
                $0.status = failure.status
                $0.lastUpdateTime = failure.lastTransitionTime
                $0.lastTransitionTime = failure.lastTransitionTime
                $0.reason = failure.reason
                $0.message = failure.message
            }
        )
    }

    /// Updates the conditions of a paused Deployment, for which no progress deadline runs.
    private func setPaused(_ status: inout AppsV1.DeploymentStatus, now: Instant) {
        guard self.tracksProgress, status.condition(.progressing)?.reason != "DeploymentPaused" else { return }
        status.set(
            .progressing,
            value: .unknown,
            reason: "DeploymentPaused",
            message: "Deployment is paused",
            now: now
        )
    }

    private func setProgress(_ status: inout AppsV1.DeploymentStatus, created: String?, now: Instant) {
        guard self.tracksProgress else {
            status.conditions.removeAll { $0.type == .progressing }
            return
        }
        let current = status.condition(.progressing)
        if let created {
            let message = "Created new replica set \"\(created)\""
            return status.set(.progressing, value: .true, reason: "NewReplicaSetCreated", message: message, now: now)
        }
        if current?.reason == "DeploymentPaused" {
            return status.set(
                .progressing,
                value: .unknown,
                reason: "DeploymentResumed",
                message: "Deployment is resumed",
                now: now
            )
        }
        // A rollout that is done is not begun again by a change of size or a pod's crash.
        if current?.reason == "NewReplicaSetAvailable", status.replicas == status.updatedReplicas { return }
        let subject =
            self.newSet.map { "ReplicaSet \"\($0.metadata.name)\"" }
            ?? "Deployment \"\(self.deployment.metadata.name)\""
        if self.isComplete(status) {
            let message = "\(subject) has successfully progressed."
            return status.set(
                .progressing,
                value: .true,
                reason: "NewReplicaSetAvailable",
                message: message,
                now: now
            )
        }
        if self.hasProgressed(to: status) {
            let message = "\(subject) is progressing."
            status.set(
                .progressing,
                value: .true,
                reason: "ReplicaSetUpdated",
                message: message,
                now: now,
                isProgress: true
            )
        } else if current == nil, let newSet = self.newSet {
            let message = "Found new replica set \"\(newSet.metadata.name)\""
            status.set(.progressing, value: .true, reason: "FoundNewReplicaSet", message: message, now: now)
        } else if let deadline = self.progressDeadline(status), now >= deadline {
            let message = "\(subject) has timed out progressing."
            status.set(.progressing, value: .false, reason: "ProgressDeadlineExceeded", message: message, now: now)
        }
    }

    /// The progress deadline; nil when the rollout is complete, paused, or has already exceeded it.
    func progressDeadline(_ status: AppsV1.DeploymentStatus) -> Instant? {
        guard self.tracksProgress, !self.deployment.spec.paused, !self.isComplete(status),
            let condition = status.condition(.progressing), condition.reason != "NewReplicaSetAvailable",
            condition.status != .false, let seconds = self.deployment.spec.progressDeadlineSeconds
        else { return nil }
        return condition.lastUpdateTime.instant + .seconds(Int(seconds))
    }

    private var tracksProgress: Bool {
        self.deployment.spec.progressDeadlineSeconds.map { $0 != Int32.max } ?? false
    }

    private func hasProgressed(to status: AppsV1.DeploymentStatus) -> Bool {
        let before = self.deployment.status
        let oldBefore = before.replicas - before.updatedReplicas
        return status.updatedReplicas > before.updatedReplicas
            || status.replicas - status.updatedReplicas < oldBefore
            || status.readyReplicas > before.readyReplicas
            || status.availableReplicas > before.availableReplicas
    }
}

extension AppsV1.DeploymentStatus {
    func condition(_ type: AppsV1.DeploymentConditionType) -> AppsV1.DeploymentCondition? {
        self.conditions.first { $0.type == type }
    }

    /// Sets a condition; its times change only when it says something new, or when `isProgress`.
    fileprivate mutating func set(
        _ type: AppsV1.DeploymentConditionType,
        value: MetaV1.ConditionStatus,
        reason: String,
        message: String,
        now: Instant,
        isProgress: Bool = false
    ) {
        var conditions = self.conditions
        let place = conditions.firstIndex { $0.type == type }
        var condition = place.map { conditions[$0] } ?? AppsV1.DeploymentCondition { $0.type = type }
        let isSame = condition.status == value && condition.reason == reason
        if isSame, condition.message == message, !isProgress { return }
        if condition.status != value { condition.lastTransitionTime = MetaV1.Time(now) }
        condition.lastUpdateTime = MetaV1.Time(now)
        condition.status = value
        condition.reason = reason
        condition.message = message
        if let place { conditions[place] = condition } else { conditions.append(condition) }
        self.conditions = conditions
    }
}

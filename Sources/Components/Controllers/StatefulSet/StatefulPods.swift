internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// A StatefulSet's pods by ordinal, and the next step towards the desired state.
struct StatefulPods {
    /// The maximum number of writes for desired pods in one pass.
    private static let burstMax = 500

    private let set: AppsV1.StatefulSet
    private let history: RevisionHistory
    private let now: Instant
    private let pods: [Int: CoreV1.Pod]
    /// The desired ordinals.
    private let wanted: Range<Int>

    init(set: AppsV1.StatefulSet, history: RevisionHistory, pods: [CoreV1.Pod], now: Instant) {
        self.set = set
        self.history = history
        self.now = now
        let numbered = pods.compactMap { pod in Self.ordinal(of: pod, in: set).map { ($0, pod) } }
        self.pods = Dictionary(numbered, uniquingKeysWith: { first, _ in first })
        let start = Int(set.spec.ordinals?.start ?? 0)
        self.wanted = start..<start + Int(set.spec.replicas ?? 1)
    }

    /// Returns a pod's ordinal; nil if its name is not one of the set's.
    static func ordinal(of pod: CoreV1.Pod, in set: AppsV1.StatefulSet) -> Int? {
        let prefix = "\(set.metadata.name)-"
        guard pod.metadata.name.hasPrefix(prefix) else { return nil }
        let digits = pod.metadata.name.dropFirst(prefix.count)
        // "web-01" would be another name of "web-1".
        return Int(digits).flatMap { $0 >= 0 && String($0) == digits ? $0 : nil }
    }

    /// The name of the current template's revision, as used in pod labels and the status.
    private var updateRevision: String { "\(self.set.metadata.name)-\(self.history.hash)" }
    private var currentRevision: String { self.set.status.currentRevision.nonEmpty ?? self.updateRevision }
    private var isOrdered: Bool { self.set.spec.podManagementPolicy != .parallel }
    private var partition: Int { Int(self.set.spec.updateStrategy.rollingUpdate?.partition ?? 0) }

    /// The next writes: one pod at a time, unless the set does not care about order.
    func step(_ claim: (ObjectKey) -> CoreV1.PersistentVolumeClaim?) -> [Write] {
        let (writes, isWaiting) = self.keepWanted(claim)
        let retained = self.retain(claim, isScalingDown: !isWaiting)
        guard !isWaiting else { return retained + writes }
        let changes = writes + self.removeSurplus()
        // An ordered set is updated only when its surplus pods are gone.
        let mayUpdate = changes.isEmpty && (!self.isOrdered || self.pods.keys.allSatisfy(self.wanted.contains))
        return retained + (mayUpdate ? self.update() : changes)
    }

    /// Returns the writes for the desired pods, and whether all else has to wait for one of those.
    private func keepWanted(_ claim: (ObjectKey) -> CoreV1.PersistentVolumeClaim?) -> ([Write], isWaiting: Bool) {
        var writes: [Write] = []
        for number in self.wanted {
            guard writes.count < Self.burstMax else { return (writes, true) }
            guard let pod = self.pods[number] else {
                writes += self.create(number, claim)
                if self.isOrdered { return (writes, true) }
                continue
            }
            if pod.status.hasTerminalPhase, pod.metadata.deletionTimestamp == nil {
                writes.append(self.delete(pod))
                if self.isOrdered { return (writes, true) }
                continue
            }
            // A claim that is deleted before its pod runs would keep the pod Pending forever.
            if pod.isActive, pod.status.phase == .pending { writes += self.createClaims(number, claim) }
            if self.isOrdered, !self.isAvailable(pod) { return (writes, true) }
        }
        return (writes, false)
    }

    /// Deletes the surplus pods, or in an ordered set the last of them.
    private func removeSurplus() -> [Write] {
        let surplus = self.pods.filter { !self.wanted.contains($0.key) }.sorted { $0.key > $1.key }
        return surplus.prefix(self.isOrdered ? 1 : .max).compactMap { number, pod in
            !pod.metadata.isDeleting && self.mayRemove(pod, ordinal: number) ? self.delete(pod) : nil
        }
    }

    /// True if a surplus pod may go. An ordered set removes an unavailable pod only if it is the first such pod:
    /// several of them may be a quorum that has yet to recover.
    private func mayRemove(_ pod: CoreV1.Pod, ordinal: Int) -> Bool {
        guard self.isOrdered, !self.isAvailable(pod) else { return true }
        return self.pods.filter { !self.isAvailable($0.value) }.keys.min() == ordinal
    }

    /// Replaces the outdated pod with the highest ordinal. The next one follows once the replacement exists.
    private func update() -> [Write] {
        guard self.set.spec.updateStrategy.type != .onDelete else { return [] }
        // A set that was stored without the default keeps its former rule, so that an upgrade deletes none of its pods.
        if let most = self.set.spec.updateStrategy.rollingUpdate?.maxUnavailable {
            return self.update(maxUnavailable: max(1, most.scaled(of: self.wanted.count, roundUp: false) ?? 1))
        }
        for number in self.wanted.reversed() where number >= self.wanted.lowerBound + self.partition {
            guard let pod = self.pods[number] else { return [] }
            if self.revision(of: pod) != self.updateRevision {
                return pod.metadata.deletionTimestamp == nil ? [self.delete(pod)] : []
            }
            if !self.isAvailable(pod) { return [] }
        }
        return []
    }

    /// Replaces outdated pods from the highest ordinal down, within `maxUnavailable`. A pod that is already unavailable
    /// does not count, so that an update can fix a broken one.
    private func update(maxUnavailable: Int) -> [Write] {
        let pods = self.pods.filter { self.wanted.contains($0.key) }.sorted { $0.key > $1.key }
        var budget = maxUnavailable - (self.wanted.count - pods.count { self.isAvailable($0.value) })
        var writes: [Write] = []
        for (number, pod) in pods where number >= self.wanted.lowerBound + self.partition {
            guard self.revision(of: pod) != self.updateRevision, !pod.metadata.isDeleting else { continue }
            if self.isAvailable(pod) {
                guard budget > 0 else { continue }
                budget -= 1
            }
            writes.append(self.delete(pod))
        }
        return writes
    }

    /// Gives pods that were adopted or edited the labels of their identity.
    var relabelings: [Write] {
        self.pods.sorted { $0.key < $1.key }.compactMap { number, pod in
            let present = pod.metadata.labels
            let missing = StatefulIdentity(self.set, number: number).labels.filter { present[$0.key] != $0.value }
            guard pod.isActive, !missing.isEmpty else { return nil }
            var labels: JSONObject = [:]
            for (name, value) in missing.sorted(by: { $0.key < $1.key }) { labels[name] = .string(value) }
            return .patchMetadata(pod.metadata, in: CoreV1.Pod.resource, ["labels": .object(labels)])
        }
    }

    /// Sets the owners of the pods' PVCs by the retention policy.
    /// - Parameter isScalingDown: false while surplus pods have to wait. Their PVCs do not get them as owners until
    ///   then, so that an eviction deletes no data of a set that is unhealthy.
    private func retain(_ claim: (ObjectKey) -> CoreV1.PersistentVolumeClaim?, isScalingDown: Bool) -> [Write] {
        let retention = ClaimRetention(self.set)
        return self.pods.sorted { $0.key < $1.key }.flatMap { number, pod in
            StatefulIdentity(self.set, number: number).claims.compactMap { claim(ObjectKey($0.metadata)) }.compactMap {
                let hasTurn = isScalingDown || ClaimRetention.isLeaving($0, podName: pod.metadata.name)
                return retention.update($0, of: pod, isWanted: self.wanted.contains(number) || !hasTurn)
            }
        }
    }

    var status: AppsV1.StatefulSetStatus {
        var status = self.set.status
        let living = self.pods.values.filter { !$0.status.hasTerminalPhase }
        // A pod that has ended counts until it is gone.
        let active = self.pods.values.filter { !$0.metadata.isDeleting }
        status.observedGeneration = self.set.metadata.generation
        status.replicas = Int32(self.pods.count)
        status.readyReplicas = Int32(living.count(where: \.isReady))
        status.availableReplicas = Int32(living.count(where: self.hasBeenReadyLongEnough))
        status.updateRevision = self.updateRevision
        status.updatedReplicas = Int32(active.count { self.revision(of: $0) == self.updateRevision })
        status.currentRevision = self.currentRevision
        let isDone =
            Int(status.updatedReplicas) == self.wanted.count && self.pods.count == self.wanted.count
            && Int(status.readyReplicas) == self.wanted.count
        if isDone { status.currentRevision = self.updateRevision }
        status.currentReplicas = Int32(active.count { self.revision(of: $0) == status.currentRevision })
        status.collisionCount = self.history.collisionCount ?? 0
        return status
    }

    /// The time at which the next pod becomes available (`minReadySeconds`).
    var nextAvailability: Instant? {
        let minimum = self.set.spec.minReadySeconds
        let moments = self.pods.values.compactMap { $0.availableFrom(minReadySeconds: minimum, now: self.now) }
        return moments.filter { $0 > self.now }.min()
    }

    private func revision(of pod: CoreV1.Pod) -> String { pod.metadata.labels[RevisionHistory.hashLabel] ?? "" }

    private func isAvailable(_ pod: CoreV1.Pod) -> Bool {
        pod.metadata.deletionTimestamp == nil && self.hasBeenReadyLongEnough(pod)
    }

    private func hasBeenReadyLongEnough(_ pod: CoreV1.Pod) -> Bool {
        let minimum = self.set.spec.minReadySeconds
        return pod.availableFrom(minReadySeconds: minimum, now: self.now).map { $0 <= self.now } ?? false
    }

    private func create(_ number: Int, _ claim: (ObjectKey) -> CoreV1.PersistentVolumeClaim?) -> [Write] {
        // Pods that the update has not reached, or may not reach, are made again as they were.
        let isCurrent = number < self.wanted.lowerBound + self.partition && self.currentRevision != self.updateRevision
        let prefixLength = self.set.metadata.name.count + 1
        let old = isCurrent ? self.history.template(hash: String(self.currentRevision.dropFirst(prefixLength))) : nil
        let template = old ?? self.set.spec.template
        let revision = old == nil ? self.updateRevision : self.currentRevision
        let identity = StatefulIdentity(self.set, number: number)
        let present = identity.claims.compactMap { claim(ObjectKey($0.metadata)) }
        guard !present.contains(where: { ClaimRetention.isLeaving($0, podName: identity.podName) }) else { return [] }
        let event = EventNote(
            object: self.set,
            type: .normal,
            reason: "SuccessfulCreate",
            message: "Create Pod \(identity.podName) in StatefulSet \(self.set.metadata.name) successful"
        )
        let failure = EventNote(
            object: self.set,
            type: .warning,
            reason: "FailedCreate",
            message: "Create Pod \(identity.podName) in StatefulSet \(self.set.metadata.name) failed error: ",
            suffix: .error
        )
        let pod = identity.pod(template: template, revision: revision)
        return self.createClaims(number, claim)
            + [.create(pod, onSuccess: event, onFailure: failure).tolerating(.alreadyExists)]
    }

    private func createClaims(_ number: Int, _ claim: (ObjectKey) -> CoreV1.PersistentVolumeClaim?) -> [Write] {
        let identity = StatefulIdentity(self.set, number: number)
        let pod = "Pod \(identity.podName) in StatefulSet \(self.set.metadata.name)"
        return identity.claims.filter { claim(ObjectKey($0.metadata)) == nil }.map { missing in
            let action = "Create Claim \(missing.metadata.name)"
            let event = EventNote(
                object: self.set,
                type: .normal,
                reason: "SuccessfulCreate",
                message: "\(action) \(pod) success"
            )
            let failure = EventNote(
                object: self.set,
                type: .warning,
                reason: "FailedCreate",
                message: "\(action) for \(pod) failed error: ",
                suffix: .error
            )
            return .create(missing, onSuccess: event, onFailure: failure).tolerating(.alreadyExists)
        }
    }

    private func delete(_ pod: CoreV1.Pod) -> Write {
        let message = "Delete Pod \(pod.metadata.name) in StatefulSet \(self.set.metadata.name) successful"
        return .delete(
            pod,
            onSuccess: EventNote(object: self.set, type: .normal, reason: "SuccessfulDelete", message: message)
        )
    }
}

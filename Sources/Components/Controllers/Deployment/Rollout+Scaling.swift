internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// The steps that change replica sets' sizes. Each returns the next step only: the rest follows when its effect shows.
extension Rollout {
    /// The writes of a rolling update: the new replica set grows, or else old ones shrink.
    func rollingStep() -> [Write] {
        guard let newSet = self.newSet else { return [] }
        if let write = self.resize(newSet, to: self.newSetSize(newSet)) { return [write] }
        return self.shrinkOldSets()
    }

    /// The writes of a recreation: all old pods go, and only then come the new.
    func recreateStep(oldPodsRemain: Bool) -> [Write] {
        let shrunk = self.oldSets.compactMap { self.resize($0, to: 0) }
        guard shrunk.isEmpty, !oldPodsRemain, let newSet = self.newSet else { return shrunk }
        return self.resize(newSet, to: self.desired).map { [$0] } ?? []
    }

    /// The writes that follow a change of `spec.replicas` alone: what is there grows or shrinks in proportion.
    func proportionalStep() -> [Write] {
        let active = self.allSets.filter { ($0.spec.replicas ?? 1) > 0 }
        if active.count <= 1 {
            guard let only = active.first ?? self.newSet ?? self.oldSets.last else { return [] }
            return self.resize(only, to: self.desired).map { [$0] } ?? []
        }
        if self.isSaturated { return self.oldSets.filter { $0.replicas > 0 }.compactMap { self.resize($0, to: 0) } }
        guard self.isRolling else { return [] }
        let allowed = self.desired > 0 ? self.replicasMax : 0
        return self.proportions(active, allowed: allowed).compactMap { self.resize($0.0, to: $0.1) }
    }

    /// True if the new ReplicaSet has all desired pods available, so that the old ones can be scaled down at once.
    private var isSaturated: Bool {
        guard let newSet = self.newSet else { return false }
        return newSet.replicas == self.desired && Int(newSet.status.availableReplicas) == self.desired
            && newSet.metadata.annotations[DeploymentLabels.desiredReplicas] == String(self.desired)
    }

    /// Distributes the size difference over the ReplicaSets, largest first. The rounding remainder goes to the largest.
    private func proportions(_ sets: [AppsV1.ReplicaSet], allowed: Int) -> [(AppsV1.ReplicaSet, Int)] {
        let difference = allowed - Self.replicas(of: sets)
        let sorted = sets.sorted { left, right in
            if left.replicas != right.replicas { return left.replicas > right.replicas }
            // Of equal ones the newer grow first, and the older shrink first.
            return difference > 0 ? Self.isOlder(right, left) : Self.isOlder(left, right)
        }
        var rest = difference
        var sizes = sorted.map(\.replicas)
        for (place, set) in sorted.enumerated() where rest != 0 {
            let growth = self.growth(of: set)
            let share = difference > 0 ? min(growth, rest) : max(growth, rest)
            sizes[place] += share
            rest -= share
        }
        if !sizes.isEmpty { sizes[0] = max(0, sizes[0] + rest) }
        return Array(zip(sorted, sizes))
    }

    /// A ReplicaSet's growth under proportional scaling, which keeps its share of the maximum pod count.
    private func growth(of set: AppsV1.ReplicaSet) -> Int {
        guard self.desired > 0 else { return -set.replicas }
        var before = set.metadata.annotations[DeploymentLabels.maxReplicas].flatMap { Int32($0) } ?? 0
        // The annotation was removed, and the current size is a close substitute.
        if before <= 0 { before = self.deployment.status.replicas }
        guard before > 0 else { return 0 }
        let size = Double(set.replicas) * Double(self.replicasMax) / Double(before)
        return Int(size.rounded(.toNearestOrAwayFromZero).saturated(to: Int32.self)) - set.replicas
    }

    private func newSetSize(_ newSet: AppsV1.ReplicaSet) -> Int {
        let current = Int(newSet.spec.replicas ?? 0)
        return current > self.desired ? self.desired : max(current, self.newReplicas)
    }

    private func shrinkOldSets() -> [Write] {
        guard let newSet = self.newSet, Self.replicas(of: self.oldSets) > 0 else { return [] }
        let minAvailable = self.desired - self.maxUnavailable
        let newUnavailable = Int(newSet.spec.replicas ?? 0) - Int(newSet.status.availableReplicas)
        var spare = Self.replicas(of: self.allSets) - minAvailable - newUnavailable
        guard spare > 0 else { return [] }
        var sizes = self.oldSets.map { Int($0.spec.replicas ?? 0) }
        // Unavailable pods go first, because removing them costs no availability.
        for (place, set) in self.oldSets.enumerated() where spare > 0 {
            let unhealthy = sizes[place] - Int(set.status.availableReplicas)
            let removed = min(spare, max(0, unhealthy))
            sizes[place] -= removed
            spare -= removed
        }
        var removable = Self.availableReplicas(of: self.allSets) - minAvailable
        for place in self.oldSets.indices where removable > 0 {
            let removed = min(removable, sizes[place])
            sizes[place] -= removed
            removable -= removed
        }
        return zip(self.oldSets, sizes).compactMap { self.resize($0, to: $1) }
    }

    /// Returns the write that resizes a ReplicaSet and records the Deployment's target sizes on it; nil if nothing
    /// changes.
    func resize(_ set: AppsV1.ReplicaSet, to size: Int) -> Write? {
        let current = Int(set.spec.replicas ?? 1)
        var resized = set
        resized.spec.replicas = Int32(clamping: size)
        self.noteSizes(on: &resized.metadata)
        guard resized != set else { return nil }
        guard size != current else { return .update(resized) }
        let direction = size > current ? "up" : "down"
        let message = "Scaled \(direction) replica set \(set.metadata.name) from \(current) to \(size)"
        let event = EventNote(object: self.deployment, type: .normal, reason: "ScalingReplicaSet", message: message)
        return Write(.update(resized.underlying), onSuccess: event)
    }

    /// Records the Deployment's target sizes in a ReplicaSet's annotations.
    func noteSizes(on metadata: inout MetaV1.ObjectMeta) {
        metadata.annotations[DeploymentLabels.desiredReplicas] = String(self.desired)
        metadata.annotations[DeploymentLabels.maxReplicas] = String(self.replicasMax)
    }

    /// True if `spec.replicas` has changed since the ReplicaSets were last resized.
    var isScaling: Bool {
        self.allSets.contains { set in
            guard (set.spec.replicas ?? 1) > 0 else { return false }
            guard let noted = set.metadata.annotations[DeploymentLabels.desiredReplicas].flatMap({ Int($0) }) else {
                return false
            }
            return noted != self.desired
        }
    }
}

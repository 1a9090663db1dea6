/// Finds the PV for a PVC. It has no side effects.
package struct VolumeMatch: Sendable {
    private let claim: CoreV1.PersistentVolumeClaim
    private let node: (name: String, labels: [String: String])?

    /// Creates a search for `claim`. The PV must be reachable from `node`, unless that is nil.
    package init(claim: CoreV1.PersistentVolumeClaim, node: (name: String, labels: [String: String])?) {
        self.claim = claim
        self.node = node
    }

    /// Returns the PV that is reserved for the PVC, or else the smallest suitable one; nil if there is none.
    package func best(of volumes: [CoreV1.PersistentVolume]) -> CoreV1.PersistentVolume? {
        let reserved = volumes.first { volume in
            volume.spec.claimRef.map { $0.isReserved(for: self.claim) } ?? false && self.isClassRight(volume)
        }
        if let reserved { return reserved }
        return volumes.filter(self.suffices).min { left, right in
            let small = Self.capacity(left)
            let large = Self.capacity(right)
            return small != large ? small < large : left.metadata.name < right.metadata.name
        }
    }

    /// Returns the reason why the PVC cannot have a PV even if it names it, in Kubernetes' words; nil if it can.
    package func mismatch(_ volume: CoreV1.PersistentVolume) -> String? {
        let wanted = self.claim.spec
        if volume.metadata.deletionTimestamp != nil {
            return "the volume is marked for deletion \"\(volume.metadata.name)\""
        }
        let size = wanted.resources.requests["storage"]?.amount ?? .zero
        if Self.capacity(volume) < size { return "requested PV is too small" }
        if volume.spec.storageClassName != (wanted.storageClassName ?? "") { return "storageClassName does not match" }
        if !self.isClassRight(volume) { return "volumeAttributesClassName does not match" }
        if (volume.spec.volumeMode ?? .filesystem) != (wanted.volumeMode ?? .filesystem) {
            return "incompatible volumeMode"
        }
        return Set(wanted.accessModes).isSubset(of: volume.spec.accessModes) ? nil : "incompatible accessMode"
    }

    private func suffices(_ volume: CoreV1.PersistentVolume) -> Bool {
        guard volume.spec.claimRef == nil, volume.status.phase == .available else { return false }
        guard self.mismatch(volume) == nil, self.isReachable(volume) else { return false }
        guard let selector = self.claim.spec.selector else { return true }
        return (try? LabelSelector(selector))?.matches(volume.metadata.labels) ?? false
    }

    private func isClassRight(_ volume: CoreV1.PersistentVolume) -> Bool {
        volume.spec.storageClassName == (self.claim.spec.storageClassName ?? "")
            && volume.spec.volumeAttributesClassName ?? "" == self.claim.spec.volumeAttributesClassName ?? ""
    }

    private func isReachable(_ volume: CoreV1.PersistentVolume) -> Bool {
        guard let node = self.node else { return true }
        return volume.isReachable(fromNode: node.name, labels: node.labels)
    }

    private static func capacity(_ volume: CoreV1.PersistentVolume) -> Quantity {
        volume.spec.capacity["storage"]?.amount ?? .zero
    }
}

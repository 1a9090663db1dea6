/// The rules by which a PV suits a PVC, for both the binder and the scheduler. It has no side effects.
package struct VolumeMatch: Sendable {
    private let claim: CoreV1.PersistentVolumeClaim

    package init(claim: CoreV1.PersistentVolumeClaim) {
        self.claim = claim
    }

    /// Returns true if the PVC can have a PV that it does not name: one that is reserved for it, or an available one.
    package func accepts(_ volume: CoreV1.PersistentVolume) -> Bool {
        if let reference = volume.spec.claimRef {
            // A reservation overrides the PVC's class and selector.
            return reference.isReserved(for: self.claim) && self.mismatch(volume, ignoringClass: true) == nil
        }
        guard volume.status.phase == .available, self.mismatch(volume) == nil else { return false }
        guard let selector = self.claim.spec.selector else { return true }
        return (try? LabelSelector(selector))?.matches(volume.metadata.labels) ?? false
    }

    /// Returns the reason why the PVC cannot have a PV even if it names it, in Kubernetes' words; nil if it can.
    package func mismatch(_ volume: CoreV1.PersistentVolume, ignoringClass: Bool = false) -> String? {
        let wanted = self.claim.spec
        if volume.metadata.deletionTimestamp != nil {
            return "the volume is marked for deletion \"\(volume.metadata.name)\""
        }
        if volume.size < wanted.resources.requests["storage"]?.amount ?? .zero { return "requested PV is too small" }
        if !ignoringClass, volume.className != self.claim.className { return "storageClassName does not match" }
        if volume.spec.volumeAttributesClassName ?? "" != wanted.volumeAttributesClassName ?? "" {
            return "volumeAttributesClassName does not match"
        }
        if !self.hasVolumeMode(of: volume) { return "incompatible volumeMode" }
        return Set(wanted.accessModes).isSubset(of: volume.spec.accessModes) ? nil : "incompatible accessMode"
    }

    /// Returns true if the PVC and the PV are both file systems, or both block devices.
    package func hasVolumeMode(of volume: CoreV1.PersistentVolume) -> Bool {
        (volume.spec.volumeMode ?? .filesystem) == (self.claim.spec.volumeMode ?? .filesystem)
    }
}

extension CoreV1.PersistentVolume {
    /// The name of the StorageClass, from the beta annotation or else the spec; empty if there is none.
    package var className: String {
        self.metadata.annotations[VolumeAnnotation.betaStorageClass] ?? self.spec.storageClassName
    }

    /// The storage capacity.
    package var size: Quantity { self.spec.capacity["storage"]?.amount ?? .zero }
}

extension CoreV1.PersistentVolumeClaim {
    /// The name of the StorageClass, from the beta annotation or else the spec; empty if there is none.
    package var className: String {
        self.metadata.annotations[VolumeAnnotation.betaStorageClass] ?? self.spec.storageClassName ?? ""
    }
}

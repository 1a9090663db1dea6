internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// The reconciliation of one PersistentVolume: its phase, and its reclaiming once its claim is gone. Pure.
struct VolumeRelease {
    let volume: CoreV1.PersistentVolume
    let now: Instant

    func reconcile(_ world: borrowing World) -> Reconciliation {
        guard let reference = self.volume.spec.claimRef, !reference.uid.isEmpty else { return self.phase(.available) }
        let key = ObjectKey(reference)
        guard let claim = world.get(CoreV1.PersistentVolumeClaim.self, key), claim.metadata.uid == reference.uid else {
            var result = self.release()
            // The cache may not have a new PVC yet, and provisioners delete the volumes that are released.
            let check = Write(.requireGone(CoreV1.PersistentVolumeClaim.resource, key, uid: reference.uid))
            if !result.writes.isEmpty { result.writes.insert(check, at: 0) }
            return result
        }
        if claim.spec.volumeName == self.volume.metadata.name { return self.phase(.bound) }
        if claim.spec.volumeName.isEmpty { return self.awaitBinding(to: claim) }
        // The PVC is bound to another volume, so one that was provisioned for it is of no use.
        return self.isProvisioned && self.volume.spec.persistentVolumeReclaimPolicy == .delete
            ? self.release() : self.unbind()
    }

    private var isProvisioned: Bool { self.volume.metadata.annotations[VolumeAnnotation.provisionedBy] != nil }

    /// Leaves the binding to the PVC's reconciliation, and reports it if that cannot succeed.
    private func awaitBinding(to claim: CoreV1.PersistentVolumeClaim) -> Reconciliation {
        var result = Reconciliation()
        guard !VolumeMatch(claim: claim).hasVolumeMode(of: self.volume) else { return result }
        let cause = "due to incompatible volumeMode."
        let own = "Cannot bind PersistentVolume to requested PersistentVolumeClaim \"\(claim.metadata.name)\" \(cause)"
        let claims =
            "Cannot bind PersistentVolume \"\(self.volume.metadata.name)\" to requested PersistentVolumeClaim \(cause)"
        result.events = [
            EventNote(object: self.volume, type: .warning, reason: "VolumeMismatch", message: own),
            EventNote(object: claim, type: .warning, reason: "VolumeMismatch", message: claims),
        ]
        return result
    }

    /// Undoes the volume's side of a binding. A reservation that a user has made stays.
    private func unbind() -> Reconciliation {
        var volume = self.volume
        if volume.metadata.annotations.removeValue(forKey: VolumeAnnotation.boundByController) == nil {
            volume.spec.claimRef?.uid = ""
        } else {
            volume.spec.claimRef = nil
        }
        return Reconciliation([.update(volume)])
    }

    /// Releases the volume, and then reports it if nobody can carry out its reclaim policy.
    private func release() -> Reconciliation {
        if self.volume.status.phase == .failed { return Reconciliation() }
        guard self.volume.status.phase == .released else { return self.phase(.released) }
        switch self.volume.spec.persistentVolumeReclaimPolicy {
        case .recycle: return self.fail("VolumeFailedRecycle", "No recycler plugin found for the volume!")
        // A volume is deleted by its provisioner, or else by that of its CSI driver.
        case .delete where !self.isProvisioned && self.volume.spec.persistentVolumeSource.csi == nil:
            let source = self.volume.spec.persistentVolumeSource
            let plugin = source.nfs == nil && source.hostPath == nil ? "volume plugin" : "deletable volume plugin"
            let text = "error getting deleter volume plugin for volume \"\(self.volume.metadata.name)\""
            return self.fail("VolumeFailedDelete", "\(text): no \(plugin) matched")
        default: return Reconciliation()
        }
    }

    private func fail(_ reason: String, _ text: String) -> Reconciliation {
        var result = self.phase(.failed, message: text)
        result.events = [EventNote(object: self.volume, type: .warning, reason: reason, message: text)]
        return result
    }

    private func phase(_ phase: CoreV1.PersistentVolumePhase, message: String = "") -> Reconciliation {
        guard self.volume.status.phase != phase || self.volume.status.message != message else {
            return Reconciliation()
        }
        var volume = self.volume
        if volume.status.phase != phase { volume.status.lastPhaseTransitionTime = MetaV1.Time(self.now) }
        volume.status.phase = phase
        volume.status.message = message
        return Reconciliation([.updateStatus(volume)])
    }
}

internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient

/// The binding decision for one PersistentVolumeClaim. Pure.
struct ClaimBinding {
    let claim: CoreV1.PersistentVolumeClaim

    func reconcile(_ world: borrowing World) -> Reconciliation {
        if self.claim.metadata.annotations[VolumeAnnotation.bindCompleted] != nil { return self.keep(world) }
        if self.claim.spec.volumeName.isEmpty {
            var result = self.search(world)
            if let note = self.standInNote(world) { result.events.append(note) }
            return result
        }
        guard let volume = self.volume(world) else { return self.pending() }
        guard let reference = volume.spec.claimRef else { return self.bind(toNamed: volume) }
        if reference.isReserved(for: self.claim) { return self.bind(to: volume) }
        let text = "volume \"\(volume.metadata.name)\" already bound to a different claim."
        return self.pending(EventNote(object: self.claim, type: .warning, reason: "FailedBinding", message: text))
    }

    private func volume(_ world: borrowing World) -> CoreV1.PersistentVolume? {
        world.get(CoreV1.PersistentVolume.self, ObjectKey(name: self.claim.spec.volumeName))
    }

    // MARK: A claim without a volume

    private func search(_ world: borrowing World) -> Reconciliation {
        let name = self.claim.className
        let storageClass = world.storageClass(of: self.claim)
        let waitsForConsumer = storageClass?.waitsForConsumer ?? false
        // For such a class it is the scheduler that chooses among the available volumes, and reserves one.
        let volumes = world.list(CoreV1.PersistentVolume.self).filter { !waitsForConsumer || $0.spec.claimRef != nil }
        if let volume = self.best(of: volumes) { return self.bind(to: volume) }
        if waitsForConsumer, self.claim.metadata.annotations[VolumeAnnotation.selectedNode] == nil {
            let text = "waiting for first consumer to be created before binding"
            return self.pending(
                EventNote(object: self.claim, type: .normal, reason: "WaitForFirstConsumer", message: text)
            )
        }
        guard !name.isEmpty else {
            if let write = self.assignDefaultClass(world) { return Reconciliation([write]) }
            let text = "no persistent volumes available for this claim and no storage class is set"
            return self.pending(EventNote(object: self.claim, type: .normal, reason: "FailedBinding", message: text))
        }
        guard let storageClass else {
            let text = "storageclass.storage.k8s.io \"\(name)\" not found"
            return self.pending(
                EventNote(object: self.claim, type: .warning, reason: "ProvisioningFailed", message: text)
            )
        }
        guard storageClass.hasProvisioner else {
            let text = "no volume plugin matched name: \(storageClass.provisioner)"
            return self.pending(
                EventNote(object: self.claim, type: .warning, reason: "ProvisioningFailed", message: text)
            )
        }
        return self.provision(storageClass.provisioner)
    }

    /// Chooses as Kubernetes does: the fewest access modes count first, then a reservation, then the smallest size.
    private func best(of volumes: [CoreV1.PersistentVolume]) -> CoreV1.PersistentVolume? {
        func rank(_ volume: CoreV1.PersistentVolume) -> (Int, Int, Quantity, String) {
            (Set(volume.spec.accessModes).count, volume.spec.claimRef == nil ? 1 : 0, volume.size, volume.metadata.name)
        }
        return volumes.filter(VolumeMatch(claim: self.claim).accepts).min { rank($0) < rank($1) }
    }

    /// Returns the event for a PVC whose StorageClass is missing and has a stand-in.
    private func standInNote(_ world: borrowing World) -> EventNote? {
        guard let name = world.storageClass(of: self.claim)?.metadata.name else { return nil }
        guard world.get(StorageV1.StorageClass.self, ObjectKey(name: name)) == nil else { return nil }
        let local = StorageV1.StorageClass.localName
        let text = "there is no StorageClass \"\(name)\", so the class \"\(local)\" serves this claim"
        return EventNote(object: self.claim, type: .normal, reason: "StorageClassSubstituted", message: text)
    }

    /// A claim that was made while there was no default class gets the one that has come since (KEP-3333).
    private func assignDefaultClass(_ world: borrowing World) -> Write? {
        guard self.claim.spec.storageClassName == nil,
            self.claim.metadata.annotations[VolumeAnnotation.betaStorageClass] == nil
        else { return nil }
        // The newest default wins, as at admission; `max` takes the first of equals, and the list is sorted by name.
        let defaults = world.list(StorageV1.StorageClass.self).filter(\.isDefault).map(\.metadata)
        guard let newest = defaults.max(by: { $0.creationTimestamp.seconds < $1.creationTimestamp.seconds }) else {
            return nil
        }
        var claim = self.claim
        claim.spec.storageClassName = newest.name
        return .update(claim)
    }

    /// Hands the PVC to the provisioner of its StorageClass.
    private func provision(_ provisioner: String) -> Reconciliation {
        let text =
            "Waiting for a volume to be created either by the external provisioner '\(provisioner)' or manually by "
            + "the system administrator. If volume creation is delayed, please verify that the provisioner is running "
            + "and correctly registered."
        let note = EventNote(object: self.claim, type: .normal, reason: "ExternalProvisioning", message: text)
        let names = [VolumeAnnotation.storageProvisioner, VolumeAnnotation.betaStorageProvisioner]
        guard names.contains(where: { self.claim.metadata.annotations[$0] != provisioner }) else {
            return self.pending(note)
        }
        var claim = self.claim
        for name in names { claim.metadata.annotations[name] = provisioner }
        var result = Reconciliation([.update(claim)])
        result.events = [note]
        return result
    }

    private func pending(_ note: EventNote? = nil) -> Reconciliation {
        var result = Reconciliation()
        result.events = note.map { [$0] } ?? []
        if self.claim.status.phase != .pending {
            var claim = self.claim
            claim.status.phase = .pending
            result.writes = [.updateStatus(claim)]
        }
        return result
    }

    // MARK: Binding

    private func bind(toNamed volume: CoreV1.PersistentVolume) -> Reconciliation {
        guard let cause = VolumeMatch(claim: self.claim).mismatch(volume) else {
            return self.bind(to: volume)
        }
        let text = "Cannot bind to requested volume \"\(volume.metadata.name)\": \(cause)"
        return self.pending(EventNote(object: self.claim, type: .warning, reason: "VolumeMismatch", message: text))
    }

    private func bind(to volume: CoreV1.PersistentVolume) -> Reconciliation {
        var writes: [Write] = []
        if volume.spec.claimRef?.uid != self.claim.metadata.uid {
            var volume = volume
            if volume.spec.claimRef == nil { volume.metadata.annotations[VolumeAnnotation.boundByController] = "yes" }
            volume.spec.claimRef = CoreV1.ObjectReference(to: self.claim.underlying)
            writes.append(.update(volume))
        }
        var claim = self.claim
        if claim.spec.volumeName.isEmpty {
            claim.spec.volumeName = volume.metadata.name
            claim.metadata.annotations[VolumeAnnotation.boundByController] = "yes"
        }
        claim.metadata.annotations[VolumeAnnotation.bindCompleted] = "yes"
        writes.append(.update(claim))
        return Reconciliation(writes)
    }

    /// Reconciles a PVC that was bound before: it is either still bound or has lost its volume.
    private func keep(_ world: borrowing World) -> Reconciliation {
        guard !self.claim.spec.volumeName.isEmpty else {
            let text = "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!"
            return self.lost("ClaimLost", text)
        }
        guard let volume = self.volume(world) else {
            return self.lost("ClaimLost", "Bound claim has lost its PersistentVolume. Data on the volume is lost!")
        }
        guard let reference = volume.spec.claimRef else { return self.bind(to: volume) }
        guard reference.isReserved(for: self.claim) else {
            return self.lost("ClaimMisbound", "Two claims are bound to the same volume, this one is bound incorrectly")
        }
        // Kubernetes calls this claim lost. Binding it again is what lets a deleted volume be brought back.
        if reference.uid.isEmpty { return self.bind(to: volume) }
        var claim = self.claim
        claim.status.phase = .bound
        claim.status.accessModes = volume.spec.accessModes
        // A volume that has grown, or has other attributes, is the resizer's to report.
        if self.claim.status.phase != .bound {
            claim.status.capacity = volume.spec.capacity
            claim.status.currentVolumeAttributesClassName = volume.spec.volumeAttributesClassName
        }
        return claim == self.claim ? Reconciliation() : Reconciliation([.updateStatus(claim)])
    }

    private func lost(_ reason: String, _ text: String) -> Reconciliation {
        guard self.claim.status.phase != .lost else { return Reconciliation() }
        var claim = self.claim
        claim.status.phase = .lost
        claim.status.accessModes = []
        claim.status.capacity = [:]
        claim.status.currentVolumeAttributesClassName = nil
        var result = Reconciliation([.updateStatus(claim)])
        result.events = [EventNote(object: self.claim, type: .warning, reason: reason, message: text)]
        return result
    }
}

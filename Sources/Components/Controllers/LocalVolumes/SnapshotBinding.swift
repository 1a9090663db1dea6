internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The decision for one VolumeSnapshot. Those of other drivers are left alone. Pure.
struct SnapshotBinding: Sendable {
    let snapshot: VolumeSnapshot
    let world: World
    let now: Instant

    /// True once it is known to be the local driver's.
    private var isAdopted: Bool { self.snapshot.metadata.annotations[SnapshotContract.contentAnnotation] != nil }

    func reconcile(_ content: VolumeSnapshotContent?) -> Reconciliation {
        if let content, !content.isOfLocalDriver { return Reconciliation() }
        if self.snapshot.metadata.isDeleting { return self.isAdopted ? self.delete(content) : Reconciliation() }
        if let content { return self.follow(content) }
        guard self.snapshot.status?.boundVolumeSnapshotContentName?.nonEmpty == nil,
            let claim = self.snapshot.spec.source.persistentVolumeClaimName?.nonEmpty
        else { return self.failed("SnapshotContentMissing", "VolumeSnapshotContent is missing") }
        return self.begin(claim: claim)
    }

    // MARK: A snapshot without a content

    private func begin(claim name: String) -> Reconciliation {
        let key = ObjectKey(namespace: self.snapshot.metadata.namespace, name: name)
        let claim = self.world.get(CoreV1.PersistentVolumeClaim.self, key)
        guard let claim, let volume = self.world.boundVolume(of: claim) else {
            let state =
                claim == nil ? "does not exist" : "is not yet bound to a PV, will not attempt to take a snapshot"
            return self.failedToCreate("the PVC \(name) \(state)")
        }
        guard let handle = LocalHandle(volume) else { return Reconciliation() }
        guard !claim.metadata.isDeleting || claim.metadata.finalizers.contains(SnapshotContract.claimFinalizer) else {
            return self.failedToCreate("the PVC \(name) is being deleted")
        }
        guard self.isAdopted else { return self.adopt() }
        let classes = self.world.list(VolumeSnapshotClass.self).filter { $0.driver == LocalCSIDriver.name }
        guard let name = self.snapshot.spec.volumeSnapshotClassName?.nonEmpty else {
            return self.setDefault(of: classes)
        }
        guard let snapshotClass = classes.first(where: { $0.metadata.name == name }) else {
            let text = "Failed to get snapshot class with error no class \"\(name)\" of \(LocalCSIDriver.name)"
            return self.failed("GetSnapshotClassFailed", text)
        }
        let claims = CoreV1.PersistentVolumeClaim.resource
        let text = "Waiting for a snapshot \(self.snapshot.key) to be created by the CSI driver."
        let create = Write.create(
            self.content(of: handle, snapshotClass),
            onSuccess: self.note("CreatingSnapshot", text)
        )
        let hold = Write.setting(SnapshotContract.claimFinalizer, to: true, on: claim.metadata, in: claims)
        return Reconciliation(hold + [create.tolerating(.alreadyExists)])
    }

    private func setDefault(of classes: [VolumeSnapshotClass]) -> Reconciliation {
        let defaults = classes.filter { $0.metadata.annotations[SnapshotContract.defaultClass] == "true" }
        guard defaults.count == 1 else {
            let reason =
                defaults.isEmpty
                ? "cannot find default snapshot class" : "\(defaults.count) default snapshot classes were found"
            let text = "Failed to set default snapshot class with error \(reason)"
            return self.failed("SetDefaultSnapshotClassFailed", text)
        }
        let spec: JSONValue = ["volumeSnapshotClassName": .string(defaults[0].metadata.name)]
        return Reconciliation([self.snapshot.patching(spec: spec)])
    }

    private func content(of volume: LocalHandle, _ snapshotClass: VolumeSnapshotClass) -> VolumeSnapshotContent {
        VolumeSnapshotContent(
            metadata: MetaV1.ObjectMeta(name: self.snapshot.contentName),
            spec: .init(
                driver: LocalCSIDriver.name,
                deletionPolicy: snapshotClass.deletionPolicy,
                source: .init(volumeHandle: volume.id),
                sourceVolumeMode: "Filesystem",
                volumeSnapshotClassName: snapshotClass.metadata.name,
                volumeSnapshotRef: self.snapshot.reference
            )
        )
    }

    private func adopt() -> Reconciliation {
        let present = self.snapshot.metadata.finalizers
        let finalizers = present + SnapshotContract.snapshotFinalizers.filter { !present.contains($0) }
        let changes: JSONObject = [
            "finalizers": JSONValue(strings: finalizers),
            "annotations": [SnapshotContract.contentAnnotation: .string(self.snapshot.contentName)],
        ]
        return Reconciliation([self.snapshot.patching(metadata: changes)])
    }

    // MARK: A snapshot with a content

    private func follow(_ content: VolumeSnapshotContent) -> Reconciliation {
        let uid = self.snapshot.metadata.uid
        guard content.referenceKey == self.snapshot.key, content.referenceUID ?? uid == uid else {
            let text = "VolumeSnapshotContent [\(self.snapshot.contentName)] is bound to a different snapshot"
            return self.failed("SnapshotContentMisbound", text)
        }
        guard self.isAdopted else { return self.adopt() }
        guard content.referenceUID != nil else {
            return Reconciliation([content.patching(spec: ["volumeSnapshotRef": ["uid": .string(uid)]])])
        }
        var writes = self.snapshot.changingStatus { Self.update(&$0, from: content) }
        if content.isReady, !self.snapshot.isReady, !writes.isEmpty {
            writes[0].onSuccess = self.note("SnapshotReady", "Snapshot \(self.snapshot.key) is ready to use.")
        }
        return Reconciliation(writes)
    }

    private static func update(_ status: inout VolumeSnapshot.Status, from content: VolumeSnapshotContent) {
        status.boundVolumeSnapshotContentName = content.metadata.name
        status.readyToUse = content.isReady
        status.error = content.status?.error
        if let created = content.status?.creationTime {
            status.creationTime = TimeText.encode(seconds: Instant(nanosecondsSinceEpoch: created).secondsSinceEpoch)
        }
        if let size = content.status?.restoreSize {
            status.restoreSize = Resource.Quantity { $0.string = Quantity(size, format: .binarySI).description }
        }
    }

    private func delete(_ content: VolumeSnapshotContent?) -> Reconciliation {
        let metadata = self.snapshot.metadata
        let claims = self.world.list(CoreV1.PersistentVolumeClaim.self, namespace: metadata.namespace)
        let restored = claims.filter { $0.restoredSnapshot == metadata.name }
        if restored.contains(where: { $0.metadata.finalizers.contains(LocalVolumeProvisioner.copying) }) {
            var result = Reconciliation()
            let text = "Snapshot is being used to restore a PVC"
            result.events = [
                EventNote(
                    object: self.snapshot.reference,
                    type: .warning,
                    reason: "SnapshotDeletePending",
                    message: text
                )
            ]
            return result
        }
        if let content, content.referenceUID == metadata.uid {
            guard content.metadata.annotations[SnapshotContract.beingDeleted] != nil else {
                let changes: JSONObject = ["annotations": [SnapshotContract.beingDeleted: "yes"]]
                return Reconciliation([content.patching(metadata: changes)])
            }
            if content.spec.deletionPolicy == .delete {
                return Reconciliation(content.metadata.isDeleting ? [] : [.delete(content).tolerating(.notFound)])
            }
        }
        let others = metadata.finalizers.filter { !SnapshotContract.snapshotFinalizers.contains($0) }
        guard others != metadata.finalizers else { return Reconciliation() }
        return Reconciliation([self.snapshot.patching(metadata: ["finalizers": JSONValue(strings: others)])])
    }

    private func note(_ reason: String, _ message: String) -> EventNote {
        EventNote(object: self.snapshot.reference, type: .normal, reason: reason, message: message)
    }

    private func failedToCreate(_ reason: String) -> Reconciliation {
        self.failed("SnapshotContentCreationFailed", "Failed to create snapshot content with error \(reason)")
    }

    private func failed(_ reason: String, _ message: String) -> Reconciliation {
        // The snapshot may belong to another controller, whose error must not be overwritten.
        guard self.isAdopted || self.snapshot.errorMessage == nil else { return Reconciliation(failure: message) }
        return self.snapshot.failing(reason: reason, message, now: self.now)
    }
}

internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The decision for one VolumeSnapshot. Those of other drivers are left alone. Pure.
struct SnapshotBinding: Sendable {
    let snapshot: SnapshotObject
    let world: World
    let now: Instant

    /// The content's name. It never comes from the status or an annotation, which the snapshot's owner could point at
    /// another tenant's content.
    var contentName: String {
        self.snapshot.source("volumeSnapshotContentName") ?? "snapcontent-\(self.snapshot.metadata.uid)"
    }

    /// True once it is known to be the local driver's.
    private var isAdopted: Bool { self.snapshot.metadata.annotations[SnapshotContract.contentAnnotation] != nil }

    func reconcile(_ content: SnapshotObject?) -> Reconciliation {
        if let content, !content.isOfLocalDriver { return Reconciliation() }
        if self.snapshot.metadata.isDeleting { return self.isAdopted ? self.delete(content) : Reconciliation() }
        if let content { return self.follow(content) }
        guard self.snapshot.status("boundVolumeSnapshotContentName") == nil,
            let claim = self.snapshot.source("persistentVolumeClaimName")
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
        return Reconciliation(listing: SnapshotContract.classes) { items in
            let classes = items.map(SnapshotObject.init).filter { $0.json["driver"]?.string == CSI.LocalDriver.name }
            guard let name = self.snapshot.spec("volumeSnapshotClassName") else { return self.setDefault(of: classes) }
            guard let snapshotClass = classes.first(where: { $0.metadata.name == name }) else {
                let text = "Failed to get snapshot class with error no class \"\(name)\" of \(CSI.LocalDriver.name)"
                return self.failed("GetSnapshotClassFailed", text)
            }
            let claims = CoreV1.PersistentVolumeClaim.resource
            let text = "Waiting for a snapshot \(self.snapshot.key) to be created by the CSI driver."
            let create = Write(
                .createCustom(SnapshotContract.contents, self.content(of: handle, snapshotClass)),
                onSuccess: self.note("CreatingSnapshot", text)
            )
            let hold = Write.setting(SnapshotContract.claimFinalizer, to: true, on: claim.metadata, in: claims)
            return Reconciliation(hold + [create.tolerating(.alreadyExists)])
        }
    }

    private func setDefault(of classes: [SnapshotObject]) -> Reconciliation {
        let defaults = classes.filter { $0.metadata.annotations[SnapshotContract.defaultClass] == "true" }
        guard defaults.count == 1 else {
            let reason =
                defaults.isEmpty
                ? "cannot find default snapshot class" : "\(defaults.count) default snapshot classes were found"
            let text = "Failed to set default snapshot class with error \(reason)"
            return self.failed("SetDefaultSnapshotClassFailed", text)
        }
        let patch: JSONValue = ["spec": ["volumeSnapshotClassName": .string(defaults[0].metadata.name)]]
        return Reconciliation([Write(.patch(SnapshotContract.snapshots, self.snapshot.key, patch))])
    }

    private func content(of volume: LocalHandle, _ snapshotClass: SnapshotObject) -> JSONValue {
        let spec: JSONValue = [
            "driver": .string(CSI.LocalDriver.name),
            "deletionPolicy": snapshotClass.json["deletionPolicy"] ?? "Retain",
            "source": ["volumeHandle": .string(volume.id)],
            "sourceVolumeMode": "Filesystem",
            "volumeSnapshotClassName": .string(snapshotClass.metadata.name),
            "volumeSnapshotRef": self.snapshot.reference.underlying.jsonValue,
        ]
        return [
            "apiVersion": .string("\(SnapshotContract.group)/v1"), "kind": "VolumeSnapshotContent",
            "metadata": ["name": .string(self.contentName)], "spec": spec,
        ]
    }

    private func adopt() -> Reconciliation {
        let present = self.snapshot.metadata.finalizers
        let finalizers = present + SnapshotContract.snapshotFinalizers.filter { !present.contains($0) }
        let changes: JSONObject = [
            "finalizers": JSONValue(strings: finalizers),
            "annotations": [SnapshotContract.contentAnnotation: .string(self.contentName)],
        ]
        return Reconciliation([.patchMetadata(self.snapshot.metadata, in: SnapshotContract.snapshots, changes)])
    }

    // MARK: A snapshot with a content

    private func follow(_ content: SnapshotObject) -> Reconciliation {
        let uid = self.snapshot.metadata.uid
        guard content.referenceKey == self.snapshot.key, content.referenceUID ?? uid == uid else {
            let text = "VolumeSnapshotContent [\(self.contentName)] is bound to a different snapshot"
            return self.failed("SnapshotContentMisbound", text)
        }
        guard self.isAdopted else { return self.adopt() }
        guard content.referenceUID != nil else {
            let patch: JSONValue = [
                "metadata": ["resourceVersion": .string(content.metadata.resourceVersion)],
                "spec": ["volumeSnapshotRef": ["uid": .string(uid)]],
            ]
            return Reconciliation([Write(.patch(SnapshotContract.contents, content.key, patch))])
        }
        var writes = self.snapshot.settingStatus(self.status(from: content), in: SnapshotContract.snapshots)
        if content.isReady, !self.snapshot.isReady, !writes.isEmpty {
            writes[0].onSuccess = self.note("SnapshotReady", "Snapshot \(self.snapshot.key) is ready to use.")
        }
        return Reconciliation(writes)
    }

    private func status(from content: SnapshotObject) -> JSONObject {
        let reported = content.json["status"]
        var status: JSONObject = [
            "boundVolumeSnapshotContentName": .string(self.contentName), "readyToUse": .bool(content.isReady),
            "error": reported?["error"] ?? .null,
        ]
        if let created = reported?["creationTime"]?.integer {
            let seconds = Instant(nanosecondsSinceEpoch: created).secondsSinceEpoch
            status["creationTime"] = .string(TimeText.encode(seconds: seconds))
        }
        if let size = reported?["restoreSize"]?.integer {
            status["restoreSize"] = .string(Quantity(size, format: .binarySI).description)
        }
        return status
    }

    private func delete(_ content: SnapshotObject?) -> Reconciliation {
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
                return Reconciliation([.patchMetadata(content.metadata, in: SnapshotContract.contents, changes)])
            }
            if content.spec("deletionPolicy") == "Delete" {
                let delete = Write(.delete(SnapshotContract.contents, content.key, .init(uid: content.metadata.uid)))
                return Reconciliation(content.metadata.isDeleting ? [] : [delete.tolerating(.notFound)])
            }
        }
        let others = metadata.finalizers.filter { !SnapshotContract.snapshotFinalizers.contains($0) }
        guard others != metadata.finalizers else { return Reconciliation() }
        return Reconciliation([.patchFinalizers(others, of: metadata, in: SnapshotContract.snapshots)])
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
        return self.snapshot.failing(in: SnapshotContract.snapshots, reason: reason, message, now: self.now)
    }
}

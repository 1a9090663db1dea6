internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import RPC
internal import VolumeCopies

/// The csi-snapshotter of the local driver: has the node make and remove what a VolumeSnapshotContent stands for.
struct SnapshotContentController: Controller {
    static let name = "local-snapshotter"
    static let eventSource = "csi-snapshotter \(LocalCSIDriver.name)"

    var watches: [Watch<ObjectKey>] {
        [
            .reading(CoreV1.PersistentVolume.self),
            .objects(VolumeSnapshotContent.self),
            .reading(VolumeSnapshotClass.self),
            DriverNode.watch { node, world in
                let all = world.list(VolumeSnapshotContent.self).map(\.metadata)
                return all.filter { $0.annotations[LocalCSIDriver.nodeKey] == node }.map(ObjectKey.init)
            },
        ]
    }

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let content = world.get(VolumeSnapshotContent.self, key), content.isOfLocalDriver else {
            return Reconciliation()
        }
        let decision = Decision(content: content, world: copy world, now: now)
        guard content.metadata.isDeleting else { return decision.reconcile() }
        // The deletion policy may just have been changed to keep the data.
        return Reconciliation(confirming: content, at: key, now: now) { decision.reconcile() }
    }
}

extension SnapshotContentController {
    /// The decision for one content. Pure.
    fileprivate struct Decision: Sendable {
        let content: VolumeSnapshotContent
        let world: World
        let now: Instant

        func reconcile() -> Reconciliation {
            let metadata = self.content.metadata
            let isHeld = metadata.finalizers.contains(SnapshotContract.contentFinalizer)
            if metadata.isDeleting { return isHeld ? self.deleteOnceUnbound() : Reconciliation() }
            guard let handle = self.content.location, isHeld, metadata.annotations[LocalCSIDriver.nodeKey] != nil else {
                return self.hold()
            }
            guard !self.content.isReady else { return Reconciliation() }
            guard let volume = self.content.spec.source.volumeHandle?.nonEmpty else { return self.report(handle) }
            guard let name = self.content.spec.volumeSnapshotClassName?.nonEmpty else {
                return self.create(handle, of: volume, parameters: [:])
            }
            let snapshotClass = self.world.get(VolumeSnapshotClass.self, ObjectKey(name: name))
            return Reconciliation(confirming: snapshotClass, at: ObjectKey(name: name), now: self.now) {
                self.create(handle, of: volume, parameters: snapshotClass?.parameters ?? [:])
            }
        }

        private func hold() -> Reconciliation {
            let id = self.content.spec.source.volumeHandle?.nonEmpty
            let volumes = self.world.list(CoreV1.PersistentVolume.self).lazy.compactMap { LocalHandle($0) }
            guard let node = (self.content.location ?? volumes.first { $0.id == id })?.node else {
                return self.failedToCreate(
                    id.map { "no PersistentVolume has the handle \($0)" } ?? "handle is not NODE/ID"
                )
            }
            let finalizer = SnapshotContract.contentFinalizer
            let changes: JSONObject = [
                "finalizers": JSONValue(
                    strings: self.content.metadata.finalizers.filter { $0 != finalizer } + [finalizer]
                ),
                "annotations": [LocalCSIDriver.nodeKey: .string(node)],
            ]
            return Reconciliation([self.content.patching(metadata: changes)])
        }

        private func create(_ handle: LocalHandle, of volume: String, parameters: [String: String]) -> Reconciliation {
            if let blocker = DriverNode(named: handle.node, self.world).blocker(handle.node) {
                return self.failedToCreate(blocker)
            }
            let request = CSI.CreateSnapshotRequest {
                $0.name = handle.id
                $0.sourceVolumeId = volume
                $0.parameters = parameters
                $0.parameters[VolumeBinding.sourceGenerationParameter] = self.world.generation(ofVolume: volume)
            }
            return Reconciliation(calling: CSI.ControllerService.createSnapshot, request, on: handle.node) { answer in
                switch answer {
                case .success(let response):
                    let time = response.snapshot.creationTime
                    let created = time.seconds &* 1_000_000_000 &+ Int64(time.nanos)
                    let size = max(0, response.snapshot.sizeBytes)
                    return self.report(handle, made: (created, size))
                case .failure(let status) where status.isUnderWay: return Reconciliation(pollingAfter: self.now)
                case .failure(let status):
                    return self.failedToCreate(
                        "failed to take snapshot of the volume \(volume): \"\(status.eventText)\""
                    )
                }
            }
        }

        private func report(_ handle: LocalHandle, made: (time: Int64, size: Int64)? = nil) -> Reconciliation {
            let writes = self.content.changingStatus { status in
                status.snapshotHandle = handle.snapshotHandle
                status.readyToUse = true
                status.error = nil
                if let made {
                    status.creationTime = made.time
                    status.restoreSize = made.size
                }
            }
            return Reconciliation(writes)
        }

        /// Deletes the content only once its VolumeSnapshot is gone or being deleted.
        private func deleteOnceUnbound() -> Reconciliation {
            guard let uid = self.content.referenceUID,
                self.content.metadata.annotations[SnapshotContract.beingDeleted] == nil
            else { return self.delete() }
            return Reconciliation(reading: self.content.referenceKey, in: VolumeSnapshot.resource) { json in
                json?["metadata"]?["uid"]?.string == uid ? Reconciliation() : self.delete()
            }
        }

        private func delete() -> Reconciliation {
            let release = Reconciliation([.removeFinalizer(SnapshotContract.contentFinalizer, from: self.content)])
            guard self.content.spec.deletionPolicy == .delete, let handle = self.content.location else {
                return release
            }
            let node = DriverNode(named: handle.node, self.world)
            guard node != .gone else { return release }
            let failed: @Sendable (String) -> Reconciliation = {
                let text = "Failed to delete snapshot: \($0)"
                return Reconciliation(failing: self.content.reference, reason: "SnapshotDeleteError", text)
            }
            if let blocker = node.blocker(handle.node) { return failed(blocker) }
            let request = CSI.DeleteSnapshotRequest { $0.snapshotId = handle.id }
            return Reconciliation(calling: CSI.ControllerService.deleteSnapshot, request, on: handle.node) { answer in
                guard case .failure(let status) = answer else { return release }
                return status.isUnderWay ? Reconciliation(pollingAfter: self.now) : failed(status.eventText)
            }
        }

        private func failedToCreate(_ reason: String) -> Reconciliation {
            self.content.failing(
                reason: "SnapshotContentCheckandUpdateFailed",
                "Failed to check and update snapshot content: \(reason)",
                now: self.now
            )
        }
    }
}

internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import RPC
internal import VolumeCopies

/// The provisioning of one PVC whose StorageClass uses the local driver. Pure.
struct ClaimProvisioning: Sendable {
    /// The time allowed for a new node's driver to register, because the node is Ready a moment earlier.
    private static let registrationTime = Duration.seconds(60)

    let claim: CoreV1.PersistentVolumeClaim
    let storageClass: StorageV1.StorageClass
    /// The first UID of the claim's namespace. The node records it, and gives a deleted volume's data to no other.
    let tenant: String
    /// The start of the controller. A claim from before it may come from a backup.
    let started: Instant
    let world: World
    let now: Instant

    private var selectedNode: String? { self.claim.metadata.annotations[VolumeAnnotation.selectedNode] }
    private var isCopying: Bool { self.claim.metadata.finalizers.contains(LocalVolumeProvisioner.copying) }

    func reconcile() -> Reconciliation {
        guard self.selectedNode != nil || self.isCopying || !self.storageClass.waitsForConsumer else {
            return Reconciliation()
        }
        guard self.claim.spec.selector == nil else { return self.failed("claim Selector is not supported") }
        guard self.claim.spec.volumeAttributesClassName ?? "" == "" else {
            return self.failed("CSI driver does not support VolumeAttributesClass: a directory has nothing to modify")
        }
        if let former = self.claim.formerVolume { return self.recover(former) }
        let source = self.claim.spec.dataSource
        switch (source?.apiGroup ?? "", source?.kind) {
        case ("", nil) where self.claim.spec.dataSourceRef == nil: return self.createEmpty()
        case ("", "PersistentVolumeClaim"): return self.clone(source?.name ?? "")
        case (SnapshotContract.group, "VolumeSnapshot"): return self.restore(source?.name ?? "")
        default:
            var result = Reconciliation()
            result.events = [self.note("Provisioning", "Assuming an external populator will provision the volume")]
            return result
        }
    }

    // MARK: The node

    private func createEmpty() -> Reconciliation {
        guard let name = self.selectedNode else { return self.selectNode() }
        let node = self.world.get(CoreV1.Node.self, ObjectKey(name: name))
        let state = DriverNode(node)
        guard let blocker = state.blocker(name) else { return self.create(on: name, from: nil) }
        let born = node?.metadata.creationTimestamp.instant
        if state == .unregistered, let end = born.map({ $0 + Self.registrationTime }), self.now < end {
            var result = Reconciliation()
            result.requeue(at: end)
            return result
        }
        return self.rescheduled(blocker)
    }

    /// Selects a node for `Immediate` binding. The choice is recorded, so that a retry goes to the same node.
    private func selectNode() -> Reconciliation {
        let allowed = self.storageClass.allowedTopologies
        let nodes = self.world.list(CoreV1.Node.self).filter { node in
            let isAllowed = allowed.contains { term in
                term.matchLabelExpressions.allSatisfy { node.metadata.labels[$0.key].map($0.values.contains) ?? false }
            }
            return DriverNode(node) == .ready && !node.spec.unschedulable && (allowed.isEmpty || isAllowed)
        }
        guard !nodes.isEmpty else { return self.failed("no available topology found") }
        let spread = self.claim.metadata.uid.utf8.reduce(0) { $0 + Int($1) }
        return Reconciliation([self.select(.string(nodes[spread % nodes.count].metadata.name))])
    }

    private func select(_ node: JSONValue) -> Write {
        self.patch(["annotations": [VolumeAnnotation.selectedNode: node]])
    }

    /// Reports a failure and removes the selected node annotation, so that the scheduler chooses again.
    private func rescheduled(_ reason: String) -> Reconciliation {
        var result = self.failed(reason)
        result.writes = [self.select(nil)]
        result.failure = nil
        return result
    }

    // MARK: Sources

    private func clone(_ name: String) -> Reconciliation {
        let prefix = "error getting handle for DataSource Type PersistentVolumeClaim by Name \(name): "
        let key = ObjectKey(namespace: self.claim.metadata.namespace, name: name)
        guard let source = self.world.get(CoreV1.PersistentVolumeClaim.self, key),
            !source.metadata.isDeleting || self.isCopying, let volume = self.world.boundVolume(of: source)
        else { return self.failed(prefix + "claim in dataSource not bound or invalid") }
        guard let handle = LocalHandle(volume) else {
            return self.failed(prefix + "its volume is not one of \(LocalCSIDriver.name)")
        }
        return self.copy(CSI.VolumeContentSource { $0.volume.volumeId = handle.id }, on: handle.node)
    }

    private func restore(_ name: String) -> Reconciliation {
        let prefix = "error getting handle for DataSource Type VolumeSnapshot by Name \(name): "
        let key = ObjectKey(namespace: self.claim.metadata.namespace, name: name)
        guard let snapshot = self.world.get(VolumeSnapshot.self, key) else {
            return self.failed(prefix + "volumesnapshots.\(SnapshotContract.group) \"\(name)\" not found")
        }
        guard !snapshot.metadata.isDeleting || self.isCopying else {
            return self.failed(prefix + "snapshot \(name) is currently being deleted")
        }
        guard snapshot.isReady, let bound = snapshot.status?.boundVolumeSnapshotContentName?.nonEmpty else {
            return self.failed(prefix + "snapshot \(name) is not Ready")
        }
        // The content must also name the snapshot, or a tenant could restore any other tenant's snapshot.
        guard let content = self.world.get(VolumeSnapshotContent.self, ObjectKey(name: bound)), content.isOfLocalDriver,
            content.referenceUID == snapshot.metadata.uid, let handle = content.handle
        else { return self.failed(prefix + "snapshot in dataSource not bound or invalid") }
        return self.copy(CSI.VolumeContentSource { $0.snapshot.snapshotId = handle.id }, on: handle.node)
    }

    /// Takes over the data of a deleted volume, which the node gives only to a claim of the same namespace and name.
    private func recover(_ name: String) -> Reconciliation {
        guard let node = self.selectedNode ?? self.claim.metadata.annotations[LocalVolumeProvisioner.copying] else {
            return self.failed(
                "the annotation \(VolumeAnnotation.selectedNode) must name the node of the volume \(name)"
            )
        }
        guard let volume = self.world.get(CoreV1.PersistentVolume.self, ObjectKey(name: name)),
            volume.spec.claimRef.map({ ObjectKey($0) }) == ObjectKey(self.claim.metadata)
        else { return self.copy(nil, on: node) }
        guard volume.spec.persistentVolumeReclaimPolicy == .delete else {
            return self.failed("the volume \(name) was retained: an administrator must remove its spec.claimRef.uid")
        }
        // The node has not set the data aside yet.
        return Reconciliation(pollingAfter: self.now)
    }

    /// A copy is made where its source is, whichever node the scheduler chose: the pod then follows its volume.
    private func copy(_ source: CSI.VolumeContentSource?, on node: String) -> Reconciliation {
        if let blocker = DriverNode(named: node, self.world).blocker(node) { return self.failed(blocker) }
        let mark = LocalVolumeProvisioner.copying
        if self.isCopying, self.claim.metadata.annotations[mark] == node { return self.create(on: node, from: source) }
        let finalizers = self.claim.metadata.finalizers.filter { $0 != mark } + [mark]
        return Reconciliation([
            self.patch(["finalizers": JSONValue(strings: finalizers), "annotations": [mark: .string(node)]])
        ])
    }

    // MARK: The volume

    /// Makes the volume on a node, unless another one has it. A backup can hold a claim that had no volume yet, and its
    /// pods must not get an empty one after a restore. Claims that are younger than the controller need no search. Only
    /// those from before a restore wait for nodes that are down, since a node's failure also starts controllers anew.
    private func create(on node: String, from source: CSI.VolumeContentSource?) -> Reconciliation {
        let created = self.claim.metadata.creationTimestamp
        guard created.instant <= self.started, self.claim.formerVolume == nil else {
            return self.callDriver(on: node, from: source)
        }
        let driver = self.world.get(StorageV1.CSIDriver.self, ObjectKey(name: LocalCSIDriver.name))
        let isFromBackup = driver?.restoredAt.map { created.seconds <= $0 } == true
        return .performing { client in
            let inventory = await VolumeInventory(of: self.world.list(CoreV1.Node.self), client: client)
            if let home = inventory.home(of: self.claim.provisionedName) {
                return self.callDriver(on: home, from: source)
            }
            if let (silent, error) = inventory.failures.min(by: <) {
                return self.failed("node \"\(silent)\" does not say whether it has this volume already: \(error)")
            }
            let down = inventory.silentNodes.first { DriverNode(named: $0, self.world) == .notReady }
            guard isFromBackup, let down else { return self.callDriver(on: node, from: source) }
            let remedy = "bring it back, or delete its Node if it is lost"
            return self.failed(
                "node \"\(down)\" is not ready, and may have this volume from before a restore: \(remedy)"
            )
        }
    }

    private func callDriver(on node: String, from source: CSI.VolumeContentSource?) -> Reconciliation {
        let request = CSI.CreateVolumeRequest {
            $0.name = self.claim.provisionedName
            $0.capacityRange.requiredBytes = self.claim.spec.resources.requests["storage"]?.amount.value ?? 0
            $0.volumeCapabilities = self.claim.spec.accessModes.map(self.capability)
            $0.parameters = self.storageClass.parameters
            $0.parameters[LocalCSIDriver.claimKeys.namespace] = self.claim.metadata.namespace
            $0.parameters[LocalCSIDriver.claimKeys.name] = self.claim.metadata.name
            $0.parameters[LocalCSIDriver.formerVolumeKey] = self.claim.formerVolume
            $0.parameters[VolumeBinding.claimUIDParameter] = self.claim.metadata.uid
            $0.parameters[LocalCSIDriver.tenantParameter] = self.tenant
            $0.parameters[VolumeBinding.sourceGenerationParameter] = source.flatMap {
                self.world.generation(ofVolume: $0.volume.volumeId)
            }
            if let source { $0.volumeContentSource = source }
        }
        return Reconciliation(calling: CSI.ControllerService.createVolume, request, on: node) { answer in
            var result: Reconciliation
            switch answer {
            case .success(let response):
                let volume = self.volume(
                    on: node,
                    generation: VolumeBinding.generation(in: response.volume.volumeContext)
                )
                let done = "Successfully provisioned volume \(self.claim.provisionedName)"
                let failure = "Error creating provisioned PV object for claim \(ObjectKey(self.claim.metadata)): "
                var write = Write.create(volume, onSuccess: self.note("ProvisioningSucceeded", done))
                write.onFailure = EventNote(
                    object: self.claim,
                    type: .warning,
                    reason: "ProvisioningFailed",
                    message: failure,
                    suffix: .error
                )
                result = Reconciliation([write.tolerating(.alreadyExists)])
            case .failure(let status) where status.isUnderWay: return Reconciliation(pollingAfter: self.now)
            case .failure(let status):
                let mayMove = status.code == .resourceExhausted && !self.isCopying && self.storageClass.waitsForConsumer
                result = mayMove ? self.rescheduled(status.eventText) : self.failed(status.eventText)
            }
            let text = "External provisioner is provisioning volume for claim \"\(ObjectKey(self.claim.metadata))\""
            result.events.insert(self.note("Provisioning", text), at: 0)
            return result
        }
    }

    private func capability(_ accessMode: CoreV1.PersistentVolumeAccessMode) -> CSI.VolumeCapability {
        let modes: [CoreV1.PersistentVolumeAccessMode: CSI.VolumeCapability.AccessMode.Mode] = [
            .readWriteMany: .multiNodeMultiWriter, .readOnlyMany: .multiNodeReaderOnly,
            .readWriteOncePod: .singleNodeSingleWriter,
        ]
        return CSI.VolumeCapability {
            $0.accessMode.mode = modes[accessMode] ?? .singleNodeMultiWriter
            if self.claim.spec.volumeMode == .block {
                $0.block = CSI.VolumeCapability.BlockVolume()
            } else {
                $0.mount = CSI.VolumeCapability.MountVolume { $0.mountFlags = self.storageClass.mountOptions }
            }
        }
    }

    /// Builds the PV. Only the generation is from the node's answer, which could name another's volume or node.
    private func volume(on node: String, generation: Int64) -> CoreV1.PersistentVolume {
        var binding = VolumeBinding(node: node, generation: generation)
        if self.claim.formerVolume != nil {
            binding.owner = VolumeOwner(claim: "\(ObjectKey(self.claim.metadata))", tenant: self.tenant)
        }
        var volume = CoreV1.PersistentVolume(
            local: self.claim.provisionedName,
            binding: binding,
            policy: self.storageClass.reclaimPolicy ?? .delete
        )
        volume.spec.capacity = self.claim.spec.resources.requests.filter { $0.key == "storage" }
        volume.spec.accessModes = self.claim.spec.accessModes
        volume.spec.volumeMode = self.claim.spec.volumeMode
        volume.spec.claimRef = CoreV1.ObjectReference(to: self.claim.underlying)
        volume.spec.storageClassName = self.storageClass.metadata.name
        volume.spec.mountOptions = self.storageClass.mountOptions
        return volume
    }

    private func patch(_ changes: JSONObject) -> Write {
        .patchMetadata(self.claim.metadata, in: CoreV1.PersistentVolumeClaim.resource, changes)
    }

    private func note(_ reason: String, _ message: String) -> EventNote {
        EventNote(object: self.claim, type: .normal, reason: reason, message: message)
    }

    private func failed(_ reason: String) -> Reconciliation {
        let text = "failed to provision volume with StorageClass \"\(self.storageClass.metadata.name)\": \(reason)"
        return Reconciliation(failing: .init(to: self.claim.underlying), reason: "ProvisioningFailed", text)
    }
}

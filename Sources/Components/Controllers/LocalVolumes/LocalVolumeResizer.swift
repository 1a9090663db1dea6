internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import RPC

/// The external-resizer of the local driver: expands the volume of a claim whose request was raised, in use or not.
struct LocalVolumeResizer: Controller {
    static let name = "local-volume-resizer"
    static let eventSource = "external-resizer \(LocalCSIDriver.name)"

    var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.PersistentVolumeClaim.self),
            .reading(CoreV1.PersistentVolume.self),
            DriverNode.watch { _, world in
                world.list(CoreV1.PersistentVolumeClaim.self).filter(\.isResizing).map { ObjectKey($0.metadata) }
            },
        ]
    }

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard var claim = world.get(CoreV1.PersistentVolumeClaim.self, key), let volume = world.boundVolume(of: claim),
            let handle = LocalHandle(volume), let wanted = claim.spec.resources.requests["storage"],
            let size = volume.spec.capacity["storage"]
        else { return Reconciliation() }
        if wanted.amount <= size.amount {
            let isReported = wanted.amount <= claim.status.capacity["storage"]?.amount ?? .zero && !claim.isResizing
            guard !isReported else { return Reconciliation() }
            claim.status.capacity["storage"] = size
            claim.status.conditions.removeAll { $0.type == .resizing }
            return Self.report(claim, reason: "VolumeResizeSuccessful", "Resize volume succeeded")
        }
        guard claim.isResizing else {
            let condition = CoreV1.PersistentVolumeClaimCondition {
                $0.type = .resizing
                $0.status = .true
                $0.lastTransitionTime = MetaV1.Time(now)
            }
            claim.status.conditions.append(condition)
            return Self.report(claim, reason: "Resizing", "External resizer is resizing volume \(volume.metadata.name)")
        }
        let reference = CoreV1.ObjectReference(to: claim.underlying)
        let failed: @Sendable (String) -> Reconciliation = { reason in
            let text = "resize volume \"\(volume.metadata.name)\" by resizer \"\(LocalCSIDriver.name)\" failed: "
            return Reconciliation(failing: reference, reason: "VolumeResizeFailed", text + reason)
        }
        if let obstacle = DriverNode(named: handle.node, world).obstacle(handle.node) { return failed(obstacle) }
        let request = CSI.ControllerExpandVolumeRequest {
            $0.volumeId = handle.id
            $0.capacityRange.requiredBytes = wanted.amount.value
        }
        return Reconciliation(calling: CSI.ControllerService.controllerExpandVolume, request, on: handle.node) {
            if case .failure(let status) = $0 {
                return status.isUnderWay ? Reconciliation(pollingAfter: now) : failed(status.eventText)
            }
            var grown = volume
            grown.spec.capacity["storage"] = wanted
            var result = Reconciliation([.update(grown)])
            result.requeue(at: now)
            return result
        }
    }

    private static func report(
        _ claim: CoreV1.PersistentVolumeClaim,
        reason: String,
        _ message: String
    ) -> Reconciliation {
        var write = Write.updateStatus(claim).tolerating(.notFound)
        write.onSuccess = EventNote(object: claim, type: .normal, reason: reason, message: message)
        return Reconciliation([write])
    }
}

extension CoreV1.PersistentVolumeClaim {
    fileprivate var isResizing: Bool { self.status.conditions.contains { $0.type == .resizing } }
}

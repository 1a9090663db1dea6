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
            let handle = LocalHandle(volume), let requested = claim.spec.resources.requests["storage"],
            claim.isResizing || requested.amount > claim.status.capacity["storage"]?.amount ?? .zero
        else { return Reconciliation() }
        let allocated = claim.status.allocatedResources["storage"]
        // A call may have taken effect unless it has clearly failed. Only then may the request change (KEP-1790).
        let target = claim.isResizing && !claim.has(.controllerResizeError) ? allocated ?? requested : requested
        guard claim.isResizing, target.amount == allocated?.amount else {
            claim.clearResizeStatus()
            claim.add(.resizing, now: now)
            claim.status.allocatedResources["storage"] = target
            claim.status.allocatedResourceStatuses["storage"] = "ControllerResizeInProgress"
            return Self.report(claim, reason: "Resizing", "External resizer is resizing volume \(volume.metadata.name)")
        }
        if target.amount <= volume.size {
            claim.clearResizeStatus()
            claim.status.capacity["storage"] = volume.spec.capacity["storage"]
            return Self.report(claim, reason: "VolumeResizeSuccessful", "Resize volume succeeded")
        }
        if let cause = DriverNode(named: handle.node, world).blocker(handle.node) { return Self.failed(claim, cause) }
        let request = CSI.ControllerExpandVolumeRequest {
            $0.volumeId = handle.id
            $0.capacityRange.requiredBytes = target.amount.value
        }
        return Reconciliation(calling: CSI.ControllerService.controllerExpandVolume, request, on: handle.node) {
            [claim] answer in
            if case .failure(let status) = answer { return Self.failed(claim, with: status, now: now) }
            var grown = volume
            grown.spec.capacity["storage"] = target
            var result = Reconciliation([.update(grown)])
            result.requeue(at: now)
            return result
        }
    }

    private static func failed(_ claim: CoreV1.PersistentVolumeClaim, _ cause: String) -> Reconciliation {
        let text = "resize volume \"\(claim.spec.volumeName)\" by resizer \"\(LocalCSIDriver.name)\" failed: \(cause)"
        return Reconciliation(failing: .init(to: claim.underlying), reason: "VolumeResizeFailed", text)
    }

    /// Reports a failed call. One that has certainly had no effect shows in the claim's status too.
    private static func failed(
        _ claim: CoreV1.PersistentVolumeClaim,
        with status: GRPCStatus,
        now: Instant
    ) -> Reconciliation {
        if status.isUnderWay { return Reconciliation(pollingAfter: now) }
        var result = Self.failed(claim, status.eventText)
        if [.cancelled, .unavailable, .resourceExhausted].contains(status.code) { return result }
        var marked = claim
        marked.add(.controllerResizeError, "failed to expand pvc with \(status.eventText)", now: now)
        if [.invalidArgument, .outOfRange, .notFound].contains(status.code) {
            marked.status.allocatedResourceStatuses["storage"] = "ControllerResizeInfeasible"
        }
        if marked != claim { result.writes = [.updateStatus(marked).tolerating(.notFound)] }
        return result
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
    fileprivate var isResizing: Bool { self.has(.resizing) }

    fileprivate func has(_ type: CoreV1.PersistentVolumeClaimConditionType) -> Bool {
        self.status.conditions.contains { $0.type == type }
    }

    /// Adds a condition. One that is there already stays as it is, since each write would cause another attempt.
    fileprivate mutating func add(
        _ type: CoreV1.PersistentVolumeClaimConditionType,
        _ message: String = "",
        now: Instant
    ) {
        guard !self.has(type) else { return }
        let condition = CoreV1.PersistentVolumeClaimCondition {
            $0.type = type
            $0.status = .true
            $0.message = message
            $0.lastTransitionTime = MetaV1.Time(now)
        }
        self.status.conditions.append(condition)
    }

    fileprivate mutating func clearResizeStatus() {
        self.status.conditions.removeAll { [.resizing, .controllerResizeError].contains($0.type) }
        self.status.allocatedResourceStatuses["storage"] = nil
    }
}

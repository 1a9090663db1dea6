internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The error in the status of a snapshot or a content.
struct VolumeSnapshotError: Codable, Equatable {
    var time: String?
    var message: String?
}

/// The fields that the statuses of snapshots and contents have in common.
protocol SnapshotProgress: Equatable {
    var readyToUse: Bool? { get set }
    var error: VolumeSnapshotError? { get set }
    init()
}

/// A VolumeSnapshot or a VolumeSnapshotContent.
protocol SnapshotObject: CustomResource {
    associatedtype Status: SnapshotProgress
    var status: Status? { get set }
}

extension SnapshotObject {
    static var group: String { SnapshotContract.group }

    var key: ObjectKey { ObjectKey(self.metadata) }
    var isReady: Bool { self.status?.readyToUse == true }
    var errorMessage: String? { self.status?.error?.message }

    /// The involved object of its events.
    var reference: CoreV1.ObjectReference { CoreV1.ObjectReference(to: self) }

    /// A merge patch, which is refused if the object has changed since it was read.
    func patching(metadata: JSONObject = [:], spec: JSONValue? = nil) -> Write {
        var metadata = metadata
        metadata["resourceVersion"] = .string(self.metadata.resourceVersion)
        var patch: JSONObject = ["metadata": .object(metadata)]
        patch["spec"] = spec
        return .patch(self, merging: .object(patch)).tolerating(.notFound)
    }

    /// The update of its status; none if the status says so already.
    func changingStatus(_ change: (inout Status) -> Void) -> [Write] {
        var changed = self
        var status = self.status ?? Status()
        change(&status)
        changed.status = status
        return status == self.status ? [] : [.updateStatus(changed).tolerating(.notFound)]
    }

    /// Reports a failure in the object's status and in an event, and retries.
    func failing(reason: String, _ message: String, now: Instant) -> Reconciliation {
        var result = Reconciliation(failing: self.reference, reason: reason, message)
        // A message that differs only in numbers is not written, because each write triggers the next attempt at once.
        guard self.errorMessage?.filter(\.isLetter) != message.filter(\.isLetter) else { return result }
        let time = TimeText.encode(seconds: now.secondsSinceEpoch)
        let error = VolumeSnapshotError(time: time, message: message)
        result.writes = self.changingStatus {
            $0.readyToUse = false
            $0.error = error
        }
        return result
    }
}

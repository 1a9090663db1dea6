internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The names of the external-snapshotter's API, `snapshot.storage.k8s.io/v1`. Objects, finalizers and annotations are
/// called as its snapshot-controller calls them, so that one which is installed for other drivers does the same work
/// and no other.
enum SnapshotContract {
    static let group = "snapshot.storage.k8s.io"
    static let snapshots = GroupVersionResource(group: group, version: "v1", resource: "volumesnapshots")
    static let contents = GroupVersionResource(group: group, version: "v1", resource: "volumesnapshotcontents")
    static let classes = GroupVersionResource(group: group, version: "v1", resource: "volumesnapshotclasses")

    static let snapshotFinalizers = [
        "snapshot.storage.kubernetes.io/volumesnapshot-as-source-protection",
        "snapshot.storage.kubernetes.io/volumesnapshot-bound-protection",
    ]
    static let contentFinalizer = "snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection"
    static let claimFinalizer = "snapshot.storage.kubernetes.io/pvc-as-source-protection"
    static let beingDeleted = "snapshot.storage.kubernetes.io/volumesnapshot-being-deleted"
    static let defaultClass = "snapshot.storage.kubernetes.io/is-default-class"

    /// Our annotation on a snapshot of the local driver, with its content's name: informers see only metadata.
    static let contentAnnotation = "local.martlet.io/content"
}

/// A VolumeSnapshot, a VolumeSnapshotContent or a VolumeSnapshotClass, as the server sent it.
struct SnapshotObject: Sendable {
    let json: JSONValue
    let metadata: MetaV1.ObjectMeta

    init(_ json: JSONValue) {
        self.json = json
        self.metadata = (try? MetaV1.ObjectMeta(json: (json["metadata"] ?? [:]).encoded)) ?? MetaV1.ObjectMeta()
    }

    var key: ObjectKey { ObjectKey(self.metadata) }
    var isReady: Bool { self.json["status"]?["readyToUse"]?.bool ?? false }
    var errorMessage: String? { self.json["status"]?["error"]?["message"]?.string }

    func spec(_ name: String) -> String? { self.json["spec"]?[name]?.string?.nonEmpty }
    func source(_ name: String) -> String? { self.json["spec"]?["source"]?[name]?.string?.nonEmpty }
    func status(_ name: String) -> String? { self.json["status"]?[name]?.string?.nonEmpty }

    /// The involved object of its events.
    var reference: CoreV1.ObjectReference {
        CoreV1.ObjectReference {
            $0.apiVersion = self.json["apiVersion"]?.string ?? ""
            $0.kind = self.json["kind"]?.string ?? ""
            $0.namespace = self.metadata.namespace
            $0.name = self.metadata.name
            $0.uid = self.metadata.uid
        }
    }

    /// A merge patch of its status, refused if it has changed since it was read; none if the status says so already.
    func settingStatus(_ status: JSONObject, in resource: GroupVersionResource) -> [Write] {
        guard status.contains(where: { self.json["status"]?[$0.key] ?? .null != $0.value }) else { return [] }
        let patch: JSONValue = [
            "metadata": ["resourceVersion": .string(self.metadata.resourceVersion)], "status": .object(status),
        ]
        return [Write(.patchCustomStatus(resource, self.key, patch)).tolerating(.notFound)]
    }

    /// Reports a failure in the object's status and in an event, and retries.
    func failing(in resource: GroupVersionResource, reason: String, _ message: String, now: Instant) -> Reconciliation {
        var result = Reconciliation(failing: self.reference, reason: reason, message)
        // A message that differs only in numbers is not written, because each write triggers the next attempt at once.
        guard self.errorMessage?.filter(\.isLetter) != message.filter(\.isLetter) else { return result }
        let time = TimeText.encode(seconds: now.secondsSinceEpoch)
        let error: JSONValue = ["time": .string(time), "message": .string(message)]
        result.writes = self.settingStatus(["readyToUse": false, "error": error], in: resource)
        return result
    }
}

/// The fields of a content.
extension SnapshotObject {
    var isOfLocalDriver: Bool { self.spec("driver") == CSI.LocalDriver.name }
    var handle: LocalHandle? { self.status("snapshotHandle").flatMap(LocalHandle.init(snapshotHandle:)) }

    /// The snapshot that it is bound to, or meant for.
    var referenceKey: ObjectKey {
        let reference = self.json["spec"]?["volumeSnapshotRef"]
        return ObjectKey(namespace: reference?["namespace"]?.string ?? "", name: reference?["name"]?.string ?? "")
    }

    /// Nil until it is bound.
    var referenceUID: String? { self.json["spec"]?["volumeSnapshotRef"]?["uid"]?.string?.nonEmpty }
}

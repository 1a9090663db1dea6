internal import ClientSession
internal import Core
package import Documents
internal import KubernetesAPI
internal import KubernetesClient

// The parts of an object that people change, apart from those that the cluster keeps itself.
extension Manifest {
    /// Owners and finalizers are among these, because stale ones would get an object deleted, or keep it forever.
    private static let bookkeeping =
        [
            "uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp",
            "deletionGracePeriodSeconds",
            "managedFields", "finalizers", "ownerReferences",
        ].map { "metadata." + $0 }
    private static let keptAnnotations = [
        "deployment.kubernetes.io/revision", AppsV1.DaemonSet.templateGenerationAnnotation, LocalCSIDriver.tenantKey,
    ]

    private static let fieldsShown = 3

    /// The object without its status and bookkeeping.
    package var essence: JSONValue { self.withBookkeeping(of: .null).json }

    var isClaim: Bool { self.resource.objectPrefix == "persistentvolumeclaim" }

    private var isTaintRule: Bool { self.resource.objectPrefix == "devicetaintrule.resource.k8s.io" }

    /// The warning for an object that evicts pods once it is written; nil for any other.
    var evictionWarning: String? {
        guard self.isTaintRule, ResourceV1.DeviceTaintRule(viewing: self.json).spec.taint.effect == .noExecute else {
            return nil
        }
        return "\(self.title) evicts the pods that use its devices, unless their claims tolerate its taint"
    }

    /// The object's controller, such as "replicaset/web"; nil if it has none.
    var controllerTitle: String? {
        self.metadata.controllerReference.map { TerminalText.clean("\($0.kind.lowercased())/\($0.name)") }
    }

    /// True for an object that a controller makes again whenever it is needed. A PVC does not count, since it would
    /// come back empty, unless it is a pod's ephemeral volume.
    package var isMadeByController: Bool {
        if let owner = self.metadata.controllerReference {
            return !self.isClaim || owner.kind == "Pod"
        }
        let isServingBundle =
            self.resource.objectPrefix == "clustertrustbundle.certificates.k8s.io"
            && CertificatesV1.ClusterTrustBundle(viewing: self.json).isOfServingSigner
        return isServingBundle || self.title == "configmap/kube-root-ca.crt"
    }

    /// True for a PersistentVolume whose storage has been deleted with it.
    package var isReclaimed: Bool {
        self.resource.objectPrefix == "persistentvolume"
            && CoreV1.PersistentVolume(viewing: self.json).spec.persistentVolumeReclaimPolicy == .delete
            && self.metadata.annotations[VolumeAnnotation.provisionedBy] != nil
    }

    /// Names the first fields in which two versions differ; nil if there are none.
    package func summary(from old: JSONValue, to new: JSONValue) -> String? {
        let fields = Self.differences(from: old, to: new, isSecret: self.resource.isSecret)
        return TerminalText.clean(fields.abridged(to: Self.fieldsShown).joined(separator: ", ")).nonEmpty
    }

    /// Returns the object with the status and bookkeeping of another version.
    func withBookkeeping(of other: JSONValue) -> Manifest {
        var result = self
        var paths = Self.bookkeeping
        if self.resource.hasStatusSubresource { paths.append("status") }
        // Tolerations run out from this time, which the server sets anew for a new rule and for another effect.
        if self.isTaintRule { paths.append("spec.taint.timeAdded") }
        for path in paths { result.json[at: path] = other[at: path] }
        for key in Self.keptAnnotations {
            result.json[at: "metadata.annotations", key: key] = other[at: "metadata.annotations", key: key]
        }
        if result.json.members("metadata.annotations").isEmpty { result.json[at: "metadata.annotations"] = nil }
        return result
    }

    /// Gives the fields the owners that they had in a former version. The status keeps its present owners.
    /// - Parameters:
    ///   - live: the present version; nil if there is none.
    ///   - undone: the version that the undone change has made. The managers that have written since then stay, too.
    mutating func restoreOwners(of former: Manifest, replacing live: Manifest? = nil, undoing undone: Manifest? = nil) {
        func identity(_ entry: JSONValue) -> [String] { ["manager", "operation", "subresource"].map(entry.text) }
        let path = "metadata.managedFields"
        let staying = (live?.json.list(path) ?? []).filter { entry in
            entry["subresource"] == "status" || undone?.json.list(path).contains(entry) == false
        }
        let returning = former.json.list(path).filter { entry in
            entry["subresource"] != "status" && !staying.map(identity).contains(identity(entry))
        }
        self.json[at: path] = .array(returning + staying)
    }

    /// Describes the fields in which two versions differ, such as `spec.replicas: 1 → 3`. Values that are long or
    /// secret are left out.
    package static func differences(from old: JSONValue, to new: JSONValue, isSecret: Bool, path: String = "")
        -> [String]
    {
        guard old != new, path != "metadata.managedFields", path != "metadata.resourceVersion",
            path != "metadata.annotations." + Self.lastAppliedKey
        else { return [] }
        if [old, new].allSatisfy({ $0.object != nil || $0 == .null }) {
            let keys = (old.members("") + new.members("")).map(\.key).distinct.sorted()
            return keys.flatMap { key in
                let inner = path.isEmpty ? key : "\(path).\(key)"
                return Self.differences(from: old[key] ?? .null, to: new[key] ?? .null, isSecret: isSecret, path: inner)
            }
        }
        if let before = old.array, let after = new.array, before.count == after.count {
            return before.indices.flatMap {
                Self.differences(from: before[$0], to: after[$0], isSecret: isSecret, path: "\(path)[\($0)]")
            }
        }
        let texts = [old, new].map { $0 == .null ? "<none>" : $0.text }
        return [isSecret || texts.contains { $0.utf8.count > 48 } ? path : "\(path): \(texts[0]) → \(texts[1])"]
    }
}

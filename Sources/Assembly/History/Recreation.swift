internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// A deleted object, made fit to be created again. It gets a new UID, so all that refers to the old one has to go.
struct Recreation {
    private static let jobLabels = ["controller-uid", "batch.kubernetes.io/controller-uid"]

    private(set) var object: Manifest
    /// The things that do not come back with the object.
    private(set) var warnings: [String] = []
    /// The way in which a PVC gets its data back.
    private(set) var claim: ClaimRecovery?

    /// - Parameter revision: one at which the object existed.
    /// - Throws: `CommandError` for an object that would not work.
    init(_ deleted: Manifest, at revision: Int64, _ session: Session) async throws {
        if deleted.isMadeByController, let title = deleted.controllerTitle {
            throw CommandError(
                "\(deleted.title) belonged to \(title), which makes what it needs. "
                    + "If that is gone too, undo its deletion"
            )
        }
        guard !deleted.isReclaimed else {
            throw CommandError(
                "\(deleted.title) was reclaimed by its provisioner. Undo the deletion of its PVC instead"
            )
        }
        self.object = deleted.withBookkeeping(of: .null)
        self.object.restoreOwners(of: deleted)
        if !deleted.metadata.ownerReferences.isEmpty {
            self.warnings.append("\(deleted.title) has no owners any more, since theirs may be other UIDs by now")
        }
        if let warning = deleted.evictionWarning { self.warnings.append(warning) }
        switch deleted.resource.objectPrefix {
        case "namespace":
            let uid = CoreV1.Namespace(viewing: deleted.json).firstUID
            self.object.json.edit(as: CoreV1.Namespace.self) { $0.metadata.annotations[LocalCSIDriver.tenantKey] = uid }
        case "volumesnapshot.snapshot.storage.k8s.io":
            guard deleted.json["spec"]?["source"]?["persistentVolumeClaimName"] != nil else { break }
            throw CommandError("\(deleted.title) does not come back, since it would copy its PVC's present data")
        case "job.batch": self.prepareJob()
        case "horizontalpodautoscaler.autoscaling": self.prepareAutoscaler(deleted)
        case "persistentvolumeclaim":
            self.claim = try await ClaimRecovery(deleted, at: revision, session)
            self.object.json.edit(as: CoreV1.PersistentVolumeClaim.self) { [claim] in claim?.prepare(&$0) }
        // A volume that is bound to a claim which is gone would be reclaimed, and its data deleted.
        case "persistentvolume":
            self.object.json.edit(as: CoreV1.PersistentVolume.self) {
                $0.spec.claimRef?.uid = ""
                $0.spec.claimRef?.resourceVersion = ""
            }
        case "pod":
            // The scheduler's choice of a node has no field manager.
            let isPinned = deleted.metadata.managedFields.contains { entry in
                (try? JSONParser.parse(entry.fieldsV1?.raw ?? []))?["f:spec"]?["f:nodeName"] != nil
            }
            self.object.json.edit(as: CoreV1.Pod.self) {
                if !isPinned { $0.spec.nodeName = "" }
                $0.spec.ephemeralContainers = []
            }
        case "secret" where deleted.json["type"] == "kubernetes.io/service-account-token": self.prepareToken()
        case "customresourcedefinition.apiextensions.k8s.io":
            let command = "\(ClientProgram.name) undo --deleted --to \(revision) -A \(deleted.name)"
            self.warnings.append("its objects are not back. `\(command)` brings them back")
        case "helmchart.helm.cattle.io":
            let advice = "`\(ClientProgram.name) undo pvc/NAME` says how to get their former data back"
            self.warnings.append("any PVCs of its release that have not come back with it are made anew. \(advice)")
        default: break
        }
    }

    /// The order in which objects are created. PVCs come before the workloads, and before a LimitRange that they may
    /// exceed. A new quota, which refuses everything until it has been counted, comes last.
    static func rank(of object: Manifest) -> Int {
        if !object.resource.isNamespaced { return 0 }
        if object.isClaim || object.resource.objectPrefix == "serviceaccount" { return 1 }
        if object.resource.objectPrefix == "resourcequota" { return 4 }
        return Self.mayMakePods(object) ? 3 : 2
    }

    /// True for a workload, and for a custom resource, for which an operator may make pods and empty PVCs.
    static func mayMakePods(_ object: Manifest) -> Bool {
        ["spec.template", "spec.jobTemplate", "spec.containers"].contains(where: object.json.has)
            || object.resource.schema == nil
    }

    private mutating func prepareJob() {
        self.warnings.append("\(self.object.title) runs again")
        self.object.json.edit(as: BatchV1.Job.self) { job in
            guard job.spec.manualSelector != true else { return }
            job.spec.selector = nil
            for key in Self.jobLabels {
                job.metadata.labels[key] = nil
                job.spec.template.metadata.labels[key] = nil
            }
        }
    }

    /// Only its status tells an autoscaler that a zero is its own, and a new one has no status.
    private mutating func prepareAutoscaler(_ deleted: Manifest) {
        let autoscaler = AutoscalingV2.HorizontalPodAutoscaler(viewing: deleted.json)
        guard autoscaler.status.isScaledToZero else { return }
        let target = autoscaler.spec.scaleTargetRef
        let title = TerminalText.clean("\(target.kind.lowercased())/\(target.name)")
        self.warnings.append("\(deleted.title) had scaled \(title) to zero, and resumes only when you scale that to 1")
    }

    /// A token is bound to its account's UID, and the token controller deletes a Secret that names another.
    private mutating func prepareToken() {
        self.warnings.append("\(self.object.title) gets a new token")
        self.object.json.edit(as: CoreV1.Secret.self) {
            $0.metadata.annotations["kubernetes.io/service-account.uid"] = nil
            $0.data["token"] = nil
        }
    }
}

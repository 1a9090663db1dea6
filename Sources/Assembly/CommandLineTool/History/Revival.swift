internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// A deleted object, made fit to be created again. It gets a new UID, so all that refers to the old one has to go.
struct Revival {
    private static let jobLabels = ["controller-uid", "batch.kubernetes.io/controller-uid"]
    private static let bindingAnnotations = [
        "pv.kubernetes.io/", "volume.kubernetes.io/", "volume.beta.kubernetes.io/storage-provisioner",
    ]

    private(set) var object: Manifest
    /// The things that do not come back with the object.
    private(set) var warnings: [String] = []

    /// - Parameter revision: one at which the object existed, together with all that was deleted with it.
    /// - Throws: `CommandError` for an object that a controller has made.
    init(_ deleted: Manifest, at revision: Int64, _ session: Session) async throws {
        let owners = deleted.metadata.ownerReferences
        if let owner = deleted.metadata.controllerReference {
            let title = Cause.clean("\(owner.kind.lowercased())/\(owner.name)")
            throw CommandError(
                "\(deleted.title) belonged to \(title), which makes what it needs. "
                    + "If that is gone too, undo its deletion"
            )
        }
        self.object = deleted.withBookkeeping(of: .null)
        if !owners.isEmpty { self.warnings.append("it has no owners any more, since theirs may be other UIDs by now") }
        let rest = "\(MctlCommand.name) undo --deleted --to \(revision)"
        switch deleted.resource.objectPrefix {
        case "job.batch": self.reviveJob()
        case "persistentvolumeclaim": try await self.reviveClaim(session)
        // A volume that is bound to a claim which is gone would be reclaimed, and its data deleted.
        case "persistentvolume":
            self.object.json.edit(as: CoreV1.PersistentVolume.self) {
                $0.spec.claimRef?.uid = ""
                $0.spec.claimRef?.resourceVersion = ""
            }
        case "pod":
            self.object.json.edit(as: CoreV1.Pod.self) {
                $0.spec.nodeName = ""
                $0.spec.ephemeralContainers = []
            }
        case "namespace": self.warnings.append("it is empty. `\(rest) -n \(deleted.name)` brings its objects back")
        case "customresourcedefinition.apiextensions.k8s.io":
            self.warnings.append("its objects are not back. `\(rest) -A \(deleted.name)` brings them back")
        default: break
        }
    }

    /// The order in which objects are created. Workloads find their PVCs in place, and a new quota, which refuses
    /// everything until it has been counted, comes last.
    static func rank(of object: Manifest) -> Int {
        if !object.resource.isNamespaced { return 0 }
        if object.resource.objectPrefix == "resourcequota" { return 3 }
        return ["spec.template", "spec.jobTemplate", "spec.containers"].contains(where: object.json.has) ? 2 : 1
    }

    private mutating func reviveJob() {
        self.warnings.append("the Job runs again")
        self.object.json.edit(as: BatchV1.Job.self) { job in
            guard job.spec.manualSelector != true else { return }
            job.spec.selector = nil
            for key in Self.jobLabels {
                job.metadata.labels[key] = nil
                job.spec.template.metadata.labels[key] = nil
            }
        }
    }

    private mutating func reviveClaim(_ session: Session) async throws {
        self.object.json.edit(as: CoreV1.PersistentVolumeClaim.self) { claim in
            for key in claim.metadata.annotations.keys where Self.bindingAnnotations.contains(where: key.hasPrefix) {
                claim.metadata.annotations[key] = nil
            }
        }
        // The API does not validate this field. A name that would need quoting in a command is that of no volume.
        let name = CoreV1.PersistentVolumeClaim(viewing: self.object.json).spec.volumeName
        guard !name.isEmpty, Cause.quoted(name) == name, !name.hasPrefix("-"), !name.contains("/") else { return }
        do {
            guard let volume = try await session.find(APIRequest(.get, CoreV1.PersistentVolume.resource, name: name)),
                CoreV1.PersistentVolume(viewing: volume).spec.persistentVolumeReclaimPolicy != .delete
            else {
                self.object.json.edit(as: CoreV1.PersistentVolumeClaim.self) { $0.spec.volumeName = "" }
                return self.warnings.append(
                    "its volume \(name) was deleted with it, so it gets an empty one. The data is only in a backup"
                )
            }
        } catch let error as StatusError where error.isForbidden {
            // The claim keeps the name, which is right if the volume was retained, and harmless if not.
        }
        self.warnings.append(
            "it is bound once its volume is released from the former claim: "
                + #"\#(MctlCommand.name) patch pv \#(name) -p '{"spec":{"claimRef":{"uid":null}}}'"#
        )
    }
}

internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Finds out why objects are unwell. Its extensions hold the rules for pods, workloads and the network.
struct Investigation {
    /// The limit on the pods of one workload or Service that are examined.
    static let podsMax = 10

    /// The conditions by which kinds without rules of their own are judged.
    private static let healthConditions = ["Ready", "Available", "AbleToScale"]

    let evidence: Evidence
    /// False in a survey, which looks into a pod only if a Service names a port that the pod does not declare.
    var isThorough = true
    var followsWebhooks = true

    /// Returns the chain of causes that begins at an object; nil if nothing is found wrong with it.
    func cause(of object: Manifest) async -> Cause? {
        if object.isBeingDeleted { return await self.deletion(of: object) }
        switch object.resource.objectPrefix {
        case "pod": return await self.pod(CoreV1.Pod(viewing: object.json))
        case "deployment.apps", "replicaset.apps", "statefulset.apps", "daemonset.apps", "replicationcontroller":
            return await self.workload(object)
        case "job.batch": return await self.job(object)
        case "cronjob.batch": return await self.cronJob(object)
        case "service": return await self.service(CoreV1.Service(viewing: object.json))
        case "ingress.networking.k8s.io": return await self.ingress(NetworkingV1.Ingress(viewing: object.json))
        case "persistentvolumeclaim": return await self.claim(CoreV1.PersistentVolumeClaim(viewing: object.json))
        case "resourceclaim.resource.k8s.io": return await self.resourceClaim(object)
        case "node": return Self.node(CoreV1.Node(viewing: object.json))
        case "namespace":
            return Self.chain(
                object,
                "Unwell",
                message: "some of its objects are unwell",
                to: await self.survey(object.name)
            )
        case _ where object.resource.group == Self.gatewayGroup: return await self.gatewayObject(object)
        default: return Self.conditions(of: object)
        }
    }

    /// Returns the cause if the conditions of a kind without rules of its own tell of a fault.
    static func conditions(of object: Manifest) -> Cause? {
        let faults = Self.healthConditions.map { ($0, "False") } + [("Failed", "True")]
        return faults.first { object.condition($0.0)?.status.rawValue == $0.1 }.map { type, status in
            Cause(
                object,
                "NotReady",
                message: "its condition \(type) is \(status)",
                details: [object.condition(type)?.message ?? ""]
            )
        }
    }

    /// Returns the causes of several objects.
    func causes(of objects: some Sequence<Manifest>) async -> [Cause] {
        var found: [Cause] = []
        for object in objects { if let cause = await self.cause(of: object) { found.append(cause) } }
        return found
    }

    /// Returns all that is unwell in a namespace. An object that a workload owns is examined as part of that.
    func survey(_ namespace: String) async -> [Cause] {
        var objects: [Manifest] = []
        let workloads = [
            "deployments", "statefulsets", "daemonsets", "cronjobs", "jobs", "replicasets", "replicationcontrollers",
        ]
        for type in workloads + ["pods", "persistentvolumeclaims", "services", "ingresses", "helmcharts"] {
            objects += await self.evidence.list(type, in: namespace) ?? []
        }
        let known = Set(objects.map(\.uid))
        let now = SystemWallClock().now().secondsSinceEpoch
        // A deletion is in order until its grace period has passed.
        let subjects = objects.filter { object in
            object.metadata.deletionTimestamp.map { $0.seconds < now } ?? known.isDisjoint(with: object.ownerUIDs)
        }
        // A workload is well as long as its pods are ready, whatever became of their resizes and devices.
        let pods = await self.evidence.list(CoreV1.Pod.self, in: namespace) ?? []
        let lacks = pods.filter { $0.isReady && !known.isDisjoint(with: $0.ownerUIDs) }.compactMap(Self.resources)
        return await Investigation(evidence: self.evidence, isThorough: false).causes(of: subjects) + lacks
    }

    /// Returns a link to further causes; nil if there are none.
    static func chain(_ object: some NamedObject, _ reason: String, message: String, to causes: [Cause]) -> Cause? {
        causes.isEmpty ? nil : Cause(object, reason, message: message, causes: causes)
    }

    static func node(_ node: CoreV1.Node) -> Cause? {
        let ready = node.condition("Ready")
        guard node.isReady else {
            let message =
                ready.status == .false
                ? "its kubelet reports that it is not ready"
                : "its kubelet does not report; check that the machine runs and reaches the API server"
            return Cause(node, "NodeNotReady", message: message, details: [ready.message])
        }
        for type in ["MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable"]
        where node.condition(type).status == .true {
            return Cause(node, type, message: "it has the condition \(type)", details: [node.condition(type).message])
        }
        guard node.spec.unschedulable else { return nil }
        return Cause(node, "Cordoned", message: "it is cordoned, and takes no new pods", fix: ["uncordon", node.name])
    }

    func claim(_ claim: CoreV1.PersistentVolumeClaim) async -> Cause? {
        let name = claim.spec.storageClassName ?? ""
        let volume = claim.spec.volumeName
        guard claim.status.phase != .bound else { return nil }
        if !volume.isEmpty, await self.evidence.lacks("persistentvolumes", volume) {
            return Cause(claim, "VolumeMissing", message: "its PersistentVolume \(volume) does not exist")
        }
        // A claim that waits for its first pod has no such event.
        guard
            let failure = await self.evidence.event(
                "ProvisioningFailed",
                "FailedBinding",
                "ExternalProvisioning",
                about: claim
            )
        else { return nil }
        guard failure.contains("\"\(name)\" not found"), await self.evidence.object("storageclasses", name) == nil
        else {
            return Cause(
                claim,
                "NotProvisioned",
                message: "it has no volume yet",
                details: [await self.evidence.event("ProvisioningFailed", about: claim) ?? failure]
            )
        }
        let others = await self.evidence.list("storageclasses")?.map(\.name).joined(separator: ", ").nonEmpty
        let advice = others.map { "; install it, or create the PVC anew with one of these: \($0)" } ?? ""
        return Cause(claim, "StorageClassMissing", message: "there is no StorageClass \(name)\(advice)")
    }

    private func deletion(of object: Manifest) async -> Cause {
        var causes: [Cause] = []
        if object.resource.objectPrefix == "namespace" {
            for type in self.evidence.namespacedTypes {
                causes += await self.causes(
                    of: (self.evidence.list(type, in: object.name) ?? []).filter(\.isBeingDeleted).prefix(Self.podsMax)
                )
            }
            if object.condition("NamespaceDeletionDiscoveryFailure")?.status == .true {
                causes += await self.causes(of: self.evidence.list("apiservices") ?? [])
            }
        }
        let isPod = object.resource.objectPrefix == "pod"
        if isPod, let cause = await self.lostNode(of: CoreV1.Pod(viewing: object.json)) { causes.append(cause) }
        if let chain = Self.chain(object, "Terminating", message: "its deletion is held up", to: causes) {
            return chain
        }
        let finalizers = object.metadata.finalizers
        if finalizers.contains("kubernetes.io/pvc-protection"),
            let user = await self.evidence.list(CoreV1.Pod.self, in: object.namespace)?.first(where: {
                $0.claimNames.contains(object.name)
            })
        {
            return Cause(object, "InUse", message: "it will be deleted, but only once \(user.title) no longer uses it")
        }
        // Kubernetes' own finalizers guard data and dependents, so removing one is never suggested.
        guard
            let place = finalizers.firstIndex(where: {
                $0.contains("/") && !$0.contains("kubernetes.io/") && !$0.contains("k8s.io/")
            })
        else {
            let obstacle =
                isPod
                ? await self.evidence.event("FailedKillPod", about: object) : Self.conditions(of: object)?.details.first
            return Cause(
                object,
                "Terminating",
                message: "it is being deleted",
                details: finalizers.map { "finalizer \($0)" } + [obstacle ?? ""]
            )
        }
        let message =
            "its deletion waits for the finalizer \(finalizers[place]). Start the controller that owns it. "
            + "Only if that is gone for good, skip its cleanup"
        let path = JSONValue.string("/metadata/finalizers/\(place)")
        let fix = object.patching([
            ["op": "test", "path": path, "value": .string(finalizers[place])], ["op": "remove", "path": path],
        ])
        return Cause(object, "Finalizer", message: message, fix: fix)
    }
}

extension CoreV1.Node {
    var isReady: Bool { self.condition("Ready").status == .true }

    /// Returns the condition of a type; an empty one if there is none.
    func condition(_ type: String) -> CoreV1.NodeCondition {
        self.status.conditions.first { $0.type.rawValue == type } ?? CoreV1.NodeCondition()
    }
}

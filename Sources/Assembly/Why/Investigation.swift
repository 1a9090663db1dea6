internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Finds out why objects are unwell. Its extensions hold the rules for pods, workloads and the network.
struct Investigation {
    /// The limit on the pods of one workload or Service that are examined.
    static let podsMax = 10
    private static let workloadTypes = [
        "deployments", "statefulsets", "daemonsets", "cronjobs", "jobs", "replicasets", "replicationcontrollers",
    ]
    private static let otherScannedTypes = [
        "persistentvolumeclaims", "services", "ingresses", "horizontalpodautoscalers",
    ]

    let evidence: Evidence
    /// False in a scan, which looks into a pod only if a Service names a port that the pod does not declare.
    var isThorough = true
    var followsWebhooks = true
    /// False behind a Service that a container uses, whose pods may use that container in turn.
    var followsConnections = true

    /// Returns the chain of causes that begins at an object; nil if nothing is found wrong with it.
    func cause(of object: Manifest) async -> Cause? {
        if object.isBeingDeleted { return await self.deletion(of: object) }
        switch object.resource.objectPrefix {
        // The rules of these two kinds include their warnings.
        case "pod": return await self.pod(CoreV1.Pod(viewing: object.json))
        case "ingress.networking.k8s.io": return await self.ingress(NetworkingV1.Ingress(viewing: object.json))
        default:
            if let cause = await self.ruledCause(of: object) { return cause }
            let readySince = object.condition("Ready")?.lastTransitionTime.seconds ?? 0
            return await self.lastingWarning(about: object, since: readySince)
        }
    }

    private func ruledCause(of object: Manifest) async -> Cause? {
        switch object.resource.objectPrefix {
        case "deployment.apps", "replicaset.apps", "statefulset.apps", "daemonset.apps", "replicationcontroller":
            return await self.workload(object)
        case "job.batch": return await self.job(object)
        case "cronjob.batch": return await self.cronJob(object)
        case "service": return await self.service(CoreV1.Service(viewing: object.json))
        case "persistentvolumeclaim": return await self.claim(CoreV1.PersistentVolumeClaim(viewing: object.json))
        case "horizontalpodautoscaler.autoscaling": return await self.autoscaler(object)
        case "poddisruptionbudget.policy": return await self.budget(object)
        case "resourceclaim.resource.k8s.io": return await self.resourceClaim(object)
        case "podcertificaterequest.certificates.k8s.io": return await self.certificateRequest(object)
        case "node": return Self.node(CoreV1.Node(viewing: object.json))
        case "namespace":
            return Self.chain(
                object,
                .unwell,
                message: "some of its objects are unwell",
                to: await self.scan(object.name)
            )
        case _ where object.resource.group == Self.gatewayGroup: return await self.gatewayObject(object)
        default: return await self.anyKind(object)
        }
    }

    /// Returns the causes of several objects.
    func causes(of objects: some Sequence<Manifest>) async -> [Cause] {
        var found: [Cause] = []
        for object in objects { if let cause = await self.cause(of: object) { found.append(cause) } }
        return found
    }

    /// Returns all that is unwell in a namespace. An object that a workload owns is examined as part of that, and one
    /// through which an earlier chain leads begins none of its own.
    func scan(_ namespace: String) async -> [Cause] {
        let customTypes = self.evidence.namespacedResources.filter { $0.schema == nil }.map(\.groupResource.description)
        let custom = await self.objects(of: customTypes, in: namespace)
        let workloads = await self.objects(of: Self.workloadTypes, in: namespace)
        // Pods are many, so they stay in the form in which they have arrived.
        let pods = await self.evidence.list(CoreV1.Pod.self, in: namespace) ?? []
        var others = await self.objects(of: Self.otherScannedTypes, in: namespace)
        // Martlet's DNS server warns about the lines of its Corefile that it cannot follow.
        if namespace == "kube-system", let corefile = await self.evidence.object("configmaps", "coredns", in: namespace)
        {
            others.append(corefile)
        }
        let scan = Investigation(evidence: self.evidence, isThorough: false)
        let owners = Set(workloads.map(\.uid))
        // A deletion is in order until its grace period has passed.
        func isSubject(_ object: some NamedObject) -> Bool {
            guard let deadline = object.metadata.deletionTimestamp else {
                return owners.isDisjoint(with: object.ownerUIDs)
            }
            return deadline.seconds < self.evidence.now
        }
        var findings = Findings()
        for object in custom + workloads where isSubject(object) && !findings.explain(object) {
            findings.add(await scan.cause(of: object))
        }
        for pod in pods where isSubject(pod) && !findings.explain(pod) {
            findings.add(await pod.isBeingDeleted ? scan.deletion(of: Manifest(pod)) : scan.pod(pod))
        }
        for object in others where isSubject(object) && !findings.explain(object) {
            findings.add(await scan.cause(of: object))
        }
        return findings.chains
    }

    private func objects(of types: [String], in namespace: String) async -> [Manifest] {
        var objects: [Manifest] = []
        for type in types { objects += await self.evidence.list(type, in: namespace) ?? [] }
        return objects
    }

    /// Returns a link to further causes; nil if there are none.
    static func chain(_ object: some NamedObject, _ reason: Cause.Reason, message: String, to causes: [Cause]) -> Cause?
    {
        causes.isEmpty ? nil : Cause(object, reason, message: message, causes: causes)
    }

    static func node(_ node: CoreV1.Node) -> Cause? {
        let ready = node.condition("Ready")
        guard node.isReady else {
            let message =
                ready.status == .false
                ? "its kubelet reports that it is not ready"
                : "its kubelet does not report; check that the machine runs and reaches the API server"
            return Cause(node, .nodeNotReady, message: message, details: [ready.message])
        }
        for reason in [Cause.Reason.memoryPressure, .diskPressure, .pidPressure, .networkUnavailable] {
            let condition = node.condition(reason.name)
            guard condition.status == .true else { continue }
            return Cause(node, reason, message: "it has the condition \(reason.name)", details: [condition.message])
        }
        guard node.spec.unschedulable else { return nil }
        return Cause(node, .cordoned, message: "it is cordoned, and takes no new pods", fix: ["uncordon", node.name])
    }

    /// Says which containers of a deleted pod use up its grace period.
    private static func gracePeriod(of pod: CoreV1.Pod) -> [String] {
        let seconds = pod.metadata.deletionGracePeriodSeconds ?? 0
        let running = pod.status.containerStatuses.filter { $0.state.running != nil }.map(\.name)
        return pod.spec.containers.filter { running.contains($0.name) }.map { container in
            let delay =
                container.lifecycle?.preStop == nil
                ? "has not ended after SIGTERM" : "runs its preStop hook, or has not ended since"
            return
                "container \(container.name) \(delay); it is killed after the grace period of \(seconds) s"
        }
    }

    private func deletion(of object: Manifest) async -> Cause {
        var causes: [Cause] = []
        if object.resource.objectPrefix == "namespace" {
            for type in self.evidence.namespacedResources.map(\.groupResource.description) {
                causes += await self.causes(
                    of: (self.evidence.list(type, in: object.name) ?? []).filter(\.isBeingDeleted).prefix(Self.podsMax)
                )
            }
        }
        let discoveryFailure = object.condition("NamespaceDeletionDiscoveryFailure")
        if discoveryFailure?.status == .true || object.metadata.finalizers.contains("orphan") {
            // Kubernetes also waits for the metrics APIs, and then names them in its condition.
            let named = discoveryFailure?.message ?? ""
            let services = (await self.evidence.list("apiservices") ?? []).filter { service in
                let group = APIRegistrationV1.APIService(viewing: service.json).spec.group
                return named.contains(" \(group)/") || !APIRegistrationV1.APIService.metricsGroups.contains(group)
            }
            causes += await self.causes(of: services)
        }
        let isPod = object.resource.objectPrefix == "pod"
        if isPod, let cause = await self.lostNode(of: CoreV1.Pod(viewing: object.json)) { causes.append(cause) }
        if let chain = Self.chain(object, .terminating, message: "its deletion is held up", to: causes) {
            return chain
        }
        let finalizers = object.metadata.finalizers
        let volume = CoreV1.PersistentVolume(viewing: object.json)
        if finalizers.contains("kubernetes.io/pv-protection"), volume.status.phase == .bound,
            let owner = volume.spec.claimRef
        {
            let claim = ObjectKey(owner)
            return Cause(
                object,
                .inUse,
                message: "it will be deleted, but only once the PVC \(claim) is no longer bound to it"
            )
        }
        if finalizers.contains("kubernetes.io/pvc-protection"),
            let user = await self.evidence.list(CoreV1.Pod.self, in: object.namespace)?.first(where: {
                $0.claimNames.contains(object.name)
            })
        {
            return Cause(object, .inUse, message: "it will be deleted, but only once \(user.title) no longer uses it")
        }
        // The cluster's own finalizers guard data and dependents, so removing one is never suggested.
        guard
            let place = finalizers.firstIndex(where: { name in
                name.contains("/") && !["kubernetes.io/", "k8s.io/", "martlet.io/"].contains(where: name.contains)
            })
        else {
            let blocker =
                isPod
                ? await self.evidence.event("FailedKillPod", about: object) : object.failingCondition?.message
            var cause = Cause(
                object,
                .terminating,
                message: "it is being deleted",
                details: finalizers.map { "finalizer \($0)" } + [blocker ?? ""]
            )
            if isPod { cause.clues = Self.gracePeriod(of: CoreV1.Pod(viewing: object.json)) }
            return cause
        }
        let message =
            "its deletion waits for the finalizer \(finalizers[place]). Start the controller that owns it. "
            + "Only if that is gone for good, skip its cleanup"
        let path = JSONValue.string("/metadata/finalizers/\(place)")
        let fix = object.patching([
            ["op": "test", "path": path, "value": .string(finalizers[place])], ["op": "remove", "path": path],
        ])
        return Cause(object, .finalizer, message: message, details: [object.failingCondition?.message ?? ""], fix: fix)
    }
}

/// The chains that a scan has found so far.
private struct Findings {
    private(set) var chains: [Cause] = []
    private var explainedUIDs: Set<String> = []

    /// True if one of the chains leads through an object.
    func explain(_ object: some NamedObject) -> Bool { self.explainedUIDs.contains(object.uid) }

    mutating func add(_ chain: Cause?) {
        guard let chain else { return }
        self.chains.append(chain)
        self.explainedUIDs.formUnion(chain.links.map(\.subject.uid))
    }
}

extension CoreV1.Node {
    var isReady: Bool { self.status.isReady }

    /// Returns the condition of a type; an empty one if there is none.
    func condition(_ type: String) -> CoreV1.NodeCondition {
        self.status.conditions.first { $0.type.rawValue == type } ?? CoreV1.NodeCondition()
    }
}

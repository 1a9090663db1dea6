internal import APIRules
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Describes an object in words, with what stands around it: its events, and for some kinds related objects.
struct Describer {
    var session: Session
    var now: Instant
    var showsEvents = true

    func describe(_ object: JSONValue, _ resource: ServedResource) async throws -> String {
        let definition = ResourceRegistry.builtIn.resource(of: resource.groupVersionKind)
        guard let definition, let message = try? Message(definition.schema, json: object.encoded) else {
            return GeneralDescription(object: object).text(try await self.events(of: object, resource))
        }
        switch message.schema {
        // These have no events.
        case CoreV1.Secret.schema: return SecretDescription(secret: CoreV1.Secret(underlying: message)).text()
        case CoreV1.Namespace.schema: return try await self.namespace(CoreV1.Namespace(underlying: message))
        default:
            if let text = Self.policy(message) { return text }
            if let text = AccessDescription.text(of: message) { return text }
            let events = try await self.events(of: object, resource)
            if let text = try await self.workload(message, events) { return text }
            if let text = try await self.other(message, events) { return text }
            if let text = Self.standalone(message, events) { return text }
            return GeneralDescription(object: object).text(events)
        }
    }

    /// Describes a limit range, quota or network policy, which are shown without events; nil for other kinds.
    private static func policy(_ object: Message) -> String? {
        var out = Description()
        if let range = object.as(CoreV1.LimitRange.self) { out.write(range) }
        if let quota = object.as(CoreV1.ResourceQuota.self) { out.write(quota) }
        if let policy = object.as(NetworkingV1.NetworkPolicy.self) { out.write(policy) }
        return out.text.isEmpty ? nil : out.formatted
    }

    /// Describes the kinds that need no other object; nil for the rest.
    private static func standalone(_ object: Message, _ events: [[String]]?) -> String? {
        var out = Description()
        if let endpoints = object.as(CoreV1.Endpoints.self) { out.write(endpoints) }
        if let slice = object.as(DiscoveryV1.EndpointSlice.self) { out.write(slice) }
        if let autoscaler = object.as(AutoscalingV2.HorizontalPodAutoscaler.self) { out.write(autoscaler) }
        if let signing = object.as(CertificatesV1.CertificateSigningRequest.self) { out.write(signing) }
        if let ingress = object.as(NetworkingV1.IngressClass.self) { out.write(ingress) }
        if let priority = object.as(SchedulingV1.PriorityClass.self) { out.write(priority) }
        if let storage = object.as(StorageV1.StorageClass.self) { out.write(storage) }
        if let node = object.as(StorageV1.CSINode.self) { out.write(node) }
        if let attributes = object.as(StorageV1.VolumeAttributesClass.self) { out.write(attributes) }
        if let account = object.as(CoreV1.ServiceAccount.self) { out.write(account) }
        if let range = object.as(NetworkingV1.ServiceCIDR.self) { out.write(range) }
        if let address = object.as(NetworkingV1.IPAddress.self) { out.write(address) }
        guard !out.text.isEmpty else { return nil }
        out.events(events)
        return out.formatted
    }

    /// Describes a pod or workload; nil for other kinds.
    private func workload(_ object: Message, _ events: [[String]]?) async throws -> String? {
        switch object.schema {
        case CoreV1.Pod.schema:
            return PodDescription(pod: CoreV1.Pod(underlying: object)).text(events)
        case AppsV1.Deployment.schema:
            let deployment = AppsV1.Deployment(underlying: object)
            return DeploymentDescription(deployment: deployment, sets: try await self.sets(of: deployment)).text(events)
        case AppsV1.ReplicaSet.schema:
            let set = AppsV1.ReplicaSet(underlying: object)
            return ReplicaSetDescription(set, pods: try await self.pods(of: object)).text(events)
        case CoreV1.ReplicationController.schema:
            let controller = CoreV1.ReplicationController(underlying: object)
            return ReplicaSetDescription(controller, pods: try await self.pods(of: object)).text(events)
        case AppsV1.StatefulSet.schema:
            let set = AppsV1.StatefulSet(underlying: object)
            return StatefulSetDescription(set: set, pods: try await self.pods(of: object)).text(events)
        case AppsV1.DaemonSet.schema:
            let set = AppsV1.DaemonSet(underlying: object)
            return DaemonSetDescription(set: set, pods: try await self.pods(of: object)).text(events)
        case BatchV1.Job.schema: return JobDescription(job: BatchV1.Job(underlying: object)).text(events)
        case BatchV1.CronJob.schema: return CronJobDescription(job: BatchV1.CronJob(underlying: object)).text(events)
        default: return nil
        }
    }

    private func other(_ object: Message, _ events: [[String]]?) async throws -> String? {
        let metadata = object.objectMeta
        let client = self.session.client
        switch object.schema {
        case CoreV1.Node.schema:
            let selection = ListOptions(fieldSelector: "spec.nodeName=\(metadata.name)")
            let pods: ObjectList<CoreV1.Pod> = try await client.list(namespace: nil, selection)
            let lease = try? await client.get(
                CoordinationV1.Lease.self,
                namespace: "kube-node-lease",
                name: metadata.name
            )
            let node = CoreV1.Node(underlying: object)
            let slices = try? await client.list(ResourceV1.ResourceSlice.self, namespace: nil, selection).items
            return NodeDescription(node: node, pods: pods.items, lease: lease, now: self.now, slices: slices ?? [])
                .text(events)
        case CoreV1.Service.schema:
            let slices = try await self.slices(of: metadata.name, namespace: metadata.namespace)
            return ServiceDescription(service: CoreV1.Service(underlying: object), slices: slices).text(events)
        case NetworkingV1.Ingress.schema:
            return try await self.ingress(NetworkingV1.Ingress(underlying: object), events)
        case CoreV1.ConfigMap.schema:
            return ConfigMapDescription(map: CoreV1.ConfigMap(underlying: object)).text(events)
        case CoreV1.PersistentVolume.schema:
            let volume = CoreV1.PersistentVolume(underlying: object)
            return PersistentVolumeDescription(volume: volume, now: self.now).text(events)
        case CoreV1.PersistentVolumeClaim.schema:
            let claim = CoreV1.PersistentVolumeClaim(underlying: object)
            let pods = try await client.list(CoreV1.Pod.self, namespace: metadata.namespace).items
            return PersistentVolumeClaimDescription(claim: claim, pods: pods, now: self.now).text(events)
        case PolicyV1.PodDisruptionBudget.schema:
            return DisruptionBudgetDescription(budget: PolicyV1.PodDisruptionBudget(underlying: object)).text(events)
        default: return nil
        }
    }

    private func namespace(_ namespace: CoreV1.Namespace) async throws -> String {
        let client = self.session.client
        let name = namespace.metadata.name
        let quotas = try await client.list(CoreV1.ResourceQuota.self, namespace: name).items
        let limits = try await client.list(CoreV1.LimitRange.self, namespace: name).items
        return NamespaceDescription(namespace: namespace, quotas: quotas, limits: limits).text()
    }

    private func ingress(_ ingress: NetworkingV1.Ingress, _ events: [[String]]?) async throws -> String {
        let namespace = ingress.metadata.namespace
        var backends: [String: IngressDescription.Backend] = [:]
        for name in IngressDescription.services(of: ingress) {
            let slices = try await self.slices(of: name, namespace: namespace)
            let service = try await self.service(name, namespace: namespace)
            backends[name] = IngressDescription.Backend(service: service, slices: slices)
        }
        return IngressDescription(ingress: ingress, backends: backends).text(events)
    }

    private func service(_ name: String, namespace: String) async throws -> Result<CoreV1.Service, StatusError> {
        do {
            return .success(try await self.session.client.get(CoreV1.Service.self, namespace: namespace, name: name))
        } catch let error as StatusError {
            return .failure(error)
        }
    }

    private func sets(of deployment: AppsV1.Deployment) async throws -> [AppsV1.ReplicaSet] {
        let selector = deployment.spec.selector?.selectorText ?? ""
        let sets: ObjectList<AppsV1.ReplicaSet> = try await self.session.client.list(
            namespace: deployment.metadata.namespace,
            ListOptions(labelSelector: selector)
        )
        let own = sets.items.filter { set in
            set.metadata.ownerReferences.contains { $0.uid == deployment.metadata.uid }
        }
        // The oldest first; the server sorts by name.
        return own.sorted {
            ($0.metadata.creationTimestamp.seconds, $0.metadata.name)
                < ($1.metadata.creationTimestamp.seconds, $1.metadata.name)
        }
    }

    /// The pods that a workload controls.
    private func pods(of workload: Message) async throws -> PodCounts {
        let metadata = workload.objectMeta
        let options = ListOptions(labelSelector: Workload(workload)?.podSelector ?? "")
        let pods = try await self.session.client.list(CoreV1.Pod.self, namespace: metadata.namespace, options)
        return PodCounts(pods: pods.items.filter { $0.metadata.controllerReference?.uid == metadata.uid })
    }

    private func slices(of service: String, namespace: String) async throws -> [DiscoveryV1.EndpointSlice] {
        let selection = ListOptions(labelSelector: "\(DiscoveryV1.EndpointSlice.serviceNameLabel)=\(service)")
        let slices: ObjectList<DiscoveryV1.EndpointSlice> = try await self.session.client.list(
            namespace: namespace,
            selection
        )
        return slices.items
    }

    /// The rows of the table of events that ends each description; nil if it is left out.
    private func events(of object: JSONValue, _ resource: ServedResource) async throws -> [[String]]? {
        guard self.showsEvents else { return nil }
        let metadata = Manifest(resource: resource, json: object).metadata
        let name = metadata.name
        let namespace = metadata.namespace.nonEmpty
        // Some of a node's own events carry its name as the UID.
        let uids = [metadata.uid] + (resource.kind == "Node" ? [name] : [])
        var events: [CoreV1.Event] = []
        for uid in uids {
            let selector = "involvedObject.name=\(name),involvedObject.kind=\(resource.kind),involvedObject.uid=\(uid)"
            let options = ListOptions(fieldSelector: selector)
            events += try await self.session.client.list(CoreV1.Event.self, namespace: namespace, options).items
        }
        return events.sorted { $0.lastSeenSeconds < $1.lastSeenSeconds }.map { event in
            let part = event.involvedObject.fieldPath.nonEmpty.map { "\($0): " } ?? ""
            return [event.type, event.reason, self.age(of: event), Self.source(event), part + event.message]
        }
    }

    private static func source(_ event: CoreV1.Event) -> String {
        event.source.component.isEmpty ? event.reportingComponent : event.source.component
    }

    private func age(of event: CoreV1.Event) -> String {
        func ago(_ seconds: Int64) -> String { HumanDuration.text(.seconds(self.now.secondsSinceEpoch - seconds)) }
        let last = ago(event.lastSeenSeconds)
        let first = event.firstSeenSeconds
        guard event.occurrences > 1, first > 0 else { return last }
        return "\(last) (x\(event.occurrences) over \(ago(first)))"
    }
}

extension Description {
    mutating func events(_ rows: [[String]]?) {
        guard let rows else { return }
        // kubectl's rule below "Age" is a dash too long.
        let rules = ["----", "------", "----", "----", "-------"]
        let title = ["Type", "Reason", "Age", "From", "Message"]
        self.table("Events:", header: title, rows: rows.isEmpty ? [] : [rules] + rows, underlined: false)
    }
}

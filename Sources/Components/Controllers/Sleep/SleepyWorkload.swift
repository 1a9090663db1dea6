internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// A Deployment or StatefulSet that asks to sleep while it is idle, or that has been put to sleep.
struct SleepyWorkload {
    /// The user's annotation: the time without connections after which the workload is scaled to zero.
    static let idleTimeAnnotation = "martlet.io/sleep-after"
    /// The controller's annotation: the number of replicas that a sleeping workload had.
    static let replicasAnnotation = "martlet.io/sleeping-replicas"
    /// Indexes these workloads, and no others, by namespace.
    static let index = ObjectIndex("sleepy") { SleepyWorkload($0).map { [$0.metadata.namespace] } ?? [] }
    /// The valid idle times. Nodes take a second to notice a connection.
    private static let idleTimes = Duration.seconds(5)...Duration.seconds(8760 * 3600)

    let key: SleepController.Key
    let metadata: MetaV1.ObjectMeta
    let replicas: Int32
    private let object: Message
    private let podLabels: [String: String]
    private var losesVolumes = false

    /// Returns nil for a workload that has neither annotation.
    init?(_ object: Message) {
        let metadata = ObjectMetadata.of(object)
        let annotations = metadata.annotations
        guard annotations[Self.idleTimeAnnotation] ?? annotations[Self.replicasAnnotation] != nil, !metadata.isDeleting
        else { return nil }
        self.object = object
        self.metadata = metadata
        if object.schema == AppsV1.Deployment.schema {
            let spec = AppsV1.Deployment(underlying: object).spec
            self.key = .deployment(ObjectKey(metadata))
            self.replicas = spec.replicas ?? 1
            self.podLabels = spec.template.metadata.labels
        } else {
            let spec = AppsV1.StatefulSet(underlying: object).spec
            self.key = .statefulSet(ObjectKey(metadata))
            self.replicas = spec.replicas ?? 1
            self.podLabels = spec.template.metadata.labels
            self.losesVolumes = spec.persistentVolumeClaimRetentionPolicy?.whenScaled == .delete
        }
    }

    /// Returns the workloads whose pods a Service selects.
    static func all(behind service: CoreV1.Service, _ world: borrowing World) -> [SleepyWorkload] {
        let namespace = service.metadata.namespace
        let objects =
            world[AppsV1.Deployment.resource].objects(by: Self.index.name, namespace)
            + world[AppsV1.StatefulSet.resource].objects(by: Self.index.name, namespace)
        guard !objects.isEmpty, service.canWake else { return [] }
        let selector = service.spec.selector
        return objects.compactMap(SleepyWorkload.init).filter { workload in
            selector.allSatisfy { workload.podLabels[$0.key] == $0.value }
        }
    }

    /// Returns the Services through which the workload can be woken.
    func services(_ world: borrowing World) -> [CoreV1.Service] {
        let pod = MetaV1.ObjectMeta {
            $0.namespace = self.metadata.namespace
            $0.labels = self.podLabels
        }
        return LabelIndex.services(selecting: pod, world).compactMap { world.get(CoreV1.Service.self, $0) }
            .filter(\.canWake)
    }

    /// The idle time; nil if the annotation is missing or invalid.
    var idleTime: Duration? {
        let time = self.metadata.annotations[Self.idleTimeAnnotation].flatMap(DurationText.decode)
        return time.map { Duration.nanoseconds($0) }.flatMap { Self.idleTimes.contains($0) ? $0 : nil }
    }

    /// The replicas to wake with; nil unless the controller has put the workload to sleep.
    var formerReplicas: Int32? { self.metadata.annotations[Self.replicasAnnotation].map { max(Int32($0) ?? 1, 1) } }

    /// Returns the reason why the workload's wish to sleep is refused.
    func blocker(with services: [CoreV1.Service]) -> String? {
        guard let text = self.metadata.annotations[Self.idleTimeAnnotation] else { return nil }
        if self.idleTime == nil {
            return "\(Self.idleTimeAnnotation): \"\(text.prefix(64))\" is not a duration from 5s to 8760h, such as 15m"
        }
        if self.losesVolumes {
            return "sleep would delete the volumes: set spec.persistentVolumeClaimRetentionPolicy.whenScaled to Retain"
        }
        if services.isEmpty { return "nothing could wake it: create a Service with a cluster IP that selects its pods" }
        for service in services {
            let name = service.metadata.name
            if service.spec.externalTrafficPolicy == .local || service.spec.internalTrafficPolicy == .local {
                return "the Service \(name) needs a pod on the client's node: set its traffic policies to Cluster"
            }
            if service.metadata.labels["service.kubernetes.io/service-proxy-name"] != nil {
                return
                    "the Service \(name) has another proxy: remove its label service.kubernetes.io/service-proxy-name"
            }
        }
        return nil
    }

    /// Returns the one write that sets the replicas and remembers or forgets the former ones.
    func scaling(to replicas: Int32, event: EventNote? = nil) -> Write {
        var annotations = JSONObject()
        annotations[Self.replicasAnnotation] = replicas == 0 ? .string("\(self.replicas)") : JSONValue.null
        let patch: JSONValue = [
            "metadata": [
                "resourceVersion": .string(self.metadata.resourceVersion), "annotations": .object(annotations),
            ],
            "spec": ["replicas": .integer(Int64(replicas))],
        ]
        var failure = self.event(.warning, reason: "FailedScale", "Failed to scale to \(replicas): ")
        failure.suffix = .error
        return Write(.patch(self.key.object.resource, self.key.object.key, patch), onSuccess: event, onFailure: failure)
            .tolerating(.notFound, .conflict)
    }

    func event(_ type: EventType, reason: String, _ message: String) -> EventNote {
        EventNote(object: CoreV1.ObjectReference(to: self.object), type: type, reason: reason, message: message)
    }
}

extension CoreV1.Service {
    fileprivate var canWake: Bool { self.selectsPods && !self.isHeadless }
}

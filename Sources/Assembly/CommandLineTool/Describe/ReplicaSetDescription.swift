internal import KubernetesAPI
internal import Wire

/// `kubectl describe replicaset`, and `replicationcontroller`.
struct ReplicaSetDescription {
    var metadata: MetaV1.ObjectMeta
    var selector: String
    var replicas: (current: Int32, desired: Int32)
    var template: CoreV1.PodTemplateSpec
    /// The type, status and reason of each condition.
    var conditions: [[String]]
    var pods: PodCounts

    init(_ set: AppsV1.ReplicaSet, pods: PodCounts) {
        self.metadata = set.metadata
        self.selector = Describing.selector(set.spec.selector)
        self.replicas = (set.status.replicas, set.spec.replicas ?? 1)
        self.template = set.spec.template
        self.conditions = set.status.conditions.map { [$0.type.rawValue + " ", $0.status.rawValue, $0.reason] }
        self.pods = pods
    }

    init(_ controller: CoreV1.ReplicationController, pods: PodCounts) {
        self.metadata = controller.metadata
        let labels = controller.spec.selector.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
        self.selector = Describing.list(labels)
        self.replicas = (controller.status.replicas, controller.spec.replicas ?? 1)
        self.template = controller.spec.template ?? CoreV1.PodTemplateSpec()
        self.conditions = controller.status.conditions.map { [$0.type.rawValue + " ", $0.status.rawValue, $0.reason] }
        self.pods = pods
    }

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        out.line(0, "Name:", self.metadata.name)
        out.line(0, "Namespace:", self.metadata.namespace)
        out.line(0, "Selector:", self.selector)
        out.pairs("Labels:", self.metadata.labels)
        out.annotations(self.metadata.annotations)
        if let owner = Describing.owner(self.metadata) { out.line(0, "Controlled By:", owner) }
        out.line(0, "Replicas:", "\(self.replicas.current) current / \(self.replicas.desired) desired")
        out.line(0, "Pods Status:", "\(self.pods)")
        out.template(self.template)
        if !self.conditions.isEmpty {
            out.table("Conditions:", header: ["Type", "Status", "Reason"], rows: self.conditions)
        }
        out.events(events)
        return out.formatted
    }
}

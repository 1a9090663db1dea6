internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The nodes with their pods, kept up to date by what the informers tell and by what was decided and is on its way.
struct ClusterState: Sendable {
    private var states: [String: NodeState] = [:]
    /// The node of every assigned pod.
    private var places: [ObjectKey: String] = [:]
    /// The UIDs of pods whose binding is under way: their node is decided, but not yet written.
    private var assumed: [ObjectKey: String] = [:]
    /// Pods without a node for which room is being made on one.
    private var nominations: [ObjectKey: (pod: ScheduledPod, node: String)] = [:]
    /// The PodDisruptionBudgets.
    var budgets: [ObjectKey: PolicyV1.PodDisruptionBudget] = [:]
    /// The storage state behind pods' PersistentVolumeClaims.
    var volumes = VolumeState()
    /// The labels of namespaces.
    private(set) var namespaces: [String: [String: String]] = [:]

    init() {}

    /// The nodes there are, in the order of their names.
    var nodes: [NodeState] {
        self.states.values.filter { $0.node != nil }.sorted { $0.name < $1.name }
    }

    func node(_ name: String) -> NodeState? { self.states[name] }

    mutating func set(_ node: CoreV1.Node) {
        let name = node.metadata.name
        self.states[name, default: NodeState(name: name)].set(node)
    }

    mutating func removeNode(_ name: String) {
        self.states[name]?.set(nil)
        if self.states[name]?.pods.isEmpty ?? false { self.states[name] = nil }
    }

    mutating func setNamespace(_ name: String, labels: [String: String]?) {
        self.namespaces[name] = labels
    }

    /// A pod has, or is about to have, a node.
    mutating func place(_ pod: CoreV1.Pod, on node: String, isAssumed: Bool) {
        let scheduled = ScheduledPod(pod)
        self.removePod(scheduled.key)
        self.places[scheduled.key] = node
        if isAssumed { self.assumed[scheduled.key] = pod.metadata.uid }
        self.states[node, default: NodeState(name: node)].add(scheduled)
    }

    /// A pod uses nothing any more.
    mutating func removePod(_ key: ObjectKey) {
        self.assumed[key] = nil
        self.nominations[key] = nil
        guard let node = self.places.removeValue(forKey: key) else { return }
        self.states[node]?.remove(key)
        if let state = self.states[node], state.node == nil, state.pods.isEmpty { self.states[node] = nil }
    }

    /// The pod's node is decided and only still to be written.
    func isAssumed(_ pod: CoreV1.Pod) -> Bool { self.assumed[ObjectKey(pod.metadata)] == pod.metadata.uid }

    /// Room is being made for a pod on a node, or, if that is empty, on none any more.
    mutating func nominate(_ pod: CoreV1.Pod, to node: String) {
        let scheduled = ScheduledPod(pod)
        guard self.places[scheduled.key] == nil else { return }
        self.nominations[scheduled.key] = node.isEmpty ? nil : (scheduled, node)
    }

    /// The node on which room is being made for a pod.
    func nomination(of key: ObjectKey) -> String? { self.nominations[key]?.node }

    /// Pods that wait for room on a node and are as important as this one, or more.
    func nominated(to node: String, besides pod: ScheduledPod) -> [ScheduledPod] {
        self.nominations.values.filter { $0.node == node && $0.pod.key != pod.key && $0.pod.priority >= pod.priority }
            .map(\.pod)
    }

    /// Pods that wait for room on a node, which a more important one now takes.
    func outdone(by pod: ScheduledPod, on node: String) -> [CoreV1.Pod] {
        self.nominations.values.filter { $0.node == node && $0.pod.priority < pod.priority }
            .map(\.pod).sorted { $0.key < $1.key }.map(\.pod)
    }
}

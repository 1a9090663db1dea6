internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The nodes with their pods, kept up to date from the informers and from decisions that are not yet written.
final class ClusterState {
    /// An image that nodes have pulled.
    struct Image {
        var sizeBytes: Int64
        var nodes: Set<NodeSlot> = []
    }

    private struct Placement {
        var resident: Resident
        var node: NodeState
        /// True while the pod's binding is under way: its node is decided, but not yet written.
        var isAssumed = false
    }

    /// The nodes by slot, including unused slots and nodes that are known only from their pods.
    private(set) var nodes: [NodeState] = []
    /// The nodes' resources, by slot.
    private(set) var resources: [NodeResources] = []
    /// The images on the nodes, by each of their names.
    private(set) var images: [String: Image] = [:]
    /// The claims that pods on nodes mount.
    private(set) var claims = Multiset<ObjectKey>()
    /// The priorities of the pods on nodes.
    private(set) var priorities = Multiset<Int32>()
    private(set) var index = ClusterIndex()
    var budgets: [ObjectKey: PolicyV1.PodDisruptionBudget] = [:]
    var volumes = VolumeState()
    var devices = DeviceState()
    var selectors = WorkloadSelectors()
    /// The place in `order` at which the next search begins, so that all nodes get their turn.
    var searchStart = 0

    private var slots: [String: NodeSlot] = [:]
    private var unusedSlots: [NodeSlot] = []
    private var knownOrder: [NodeSlot]?
    private var placements: [ObjectKey: Placement] = [:]
    private var nominations: [ObjectKey: Placement] = [:]

    // MARK: Nodes

    /// The existing nodes, interleaved by zone, so that any run of them is a fair sample.
    var order: [NodeSlot] {
        if let knownOrder { return knownOrder }
        let zones = Dictionary(grouping: self.nodes.filter { $0.node != nil }) {
            $0.labels["topology.kubernetes.io/zone"] ?? ""
        }
        var lists = zones.sorted { $0.key < $1.key }.map { $0.value[...] }
        var order: [NodeSlot] = []
        while !lists.isEmpty {
            for zone in lists.indices { order.append(lists[zone].removeFirst().slot) }
            lists.removeAll(where: \.isEmpty)
        }
        self.knownOrder = order
        return order
    }

    /// The node of this name, if it exists.
    func node(_ name: String) -> NodeState? {
        self.slots[name].flatMap { self.nodes[$0].node == nil ? nil : self.nodes[$0] }
    }

    func set(_ node: CoreV1.Node) { self.set(node, in: self.state(of: node.metadata.name)) }

    func removeNode(_ name: String) {
        guard let state = self.node(name) else { return }
        self.set(nil, in: state)
        self.releaseIfUnused(state)
    }

    private func set(_ node: CoreV1.Node?, in state: NodeState) {
        self.replaceImages(state.node?.status.images ?? [], by: node?.status.images ?? [], on: state.slot)
        let allocatable = ResourceAmounts(node?.status.allocatable ?? [:])
        self.resources[state.slot].allocatable = allocatable.standard
        state.extendedAllocatable = allocatable.extended
        guard state.set(node) else { return }
        self.knownOrder = nil
        self.index.nodesChanged()
    }

    private func replaceImages(_ old: [CoreV1.ContainerImage], by new: [CoreV1.ContainerImage], on node: NodeSlot) {
        guard old != new else { return }
        for name in old.flatMap(\.names) {
            self.images[name]?.nodes.remove(node)
            if self.images[name]?.nodes.isEmpty == true { self.images[name] = nil }
        }
        for image in new {
            for name in image.names { self.images[name, default: Image(sizeBytes: image.sizeBytes)].nodes.insert(node) }
        }
        self.index.dropMemos { if case .imageLocality = $0 { true } else { false } }
    }

    private func state(of name: String) -> NodeState {
        if let slot = self.slots[name] { return self.nodes[slot] }
        let state = NodeState(name: name, slot: self.unusedSlots.popLast() ?? self.nodes.count)
        if state.slot == self.nodes.count {
            self.nodes.append(state)
            self.resources.append(NodeResources())
        } else {
            self.nodes[state.slot] = state
        }
        self.slots[name] = state.slot
        return state
    }

    private func releaseIfUnused(_ state: NodeState) {
        guard state.node == nil, state.residents.isEmpty, state.nominated.isEmpty else { return }
        self.slots[state.name] = nil
        self.unusedSlots.append(state.slot)
    }

    // MARK: The index

    func memo(_ question: NodeMemo.Question, compute: @escaping (NodeState) -> Int32) -> NodeMemo {
        self.index.memo(question, nodes: self.nodes, compute: compute)
    }

    /// A memo of 1 for the nodes that are selected, and 0 for the others.
    func memo(of selection: NodeSelection) -> NodeMemo {
        self.memo(.selected(selection)) { selection.selects($0) ? 1 : 0 }
    }

    func counts(_ key: DomainCounts.Key) -> DomainCounts { self.index.counts(key, nodes: self.nodes) }

    func trimIndex() { self.index.trim() }

    func setNamespace(_ name: String, labels: [String: String]?) { self.index.setNamespace(name, labels: labels) }

    func setVolumeLimits(_ node: StorageV1.CSINode?, named name: String) {
        self.volumes.set(node, named: name)
        self.index.dropMemos { if case .volumeLimit = $0 { true } else { false } }
    }

    // MARK: Pods

    /// Records that a pod is bound to a node, or is assumed on it.
    func place(_ pod: ScheduledPod, on name: String, isAssumed: Bool) {
        // The pod joins before its old version leaves, so that their group is not recreated.
        let resident = Resident(pod: pod, group: self.index.join(pod.traits))
        self.removePod(pod.key)
        let node = self.state(of: name)
        self.placements[pod.key] = Placement(resident: resident, node: node, isAssumed: isAssumed)
        node.residents.append(resident)
        self.register(resident, on: node, times: 1)
    }

    /// Removes a pod and frees its resources.
    /// - Returns: the pod as it was on its node or nominated to one; nil if it was neither.
    @discardableResult
    func removePod(_ key: ObjectKey) -> ScheduledPod? {
        guard let placement = self.placements.removeValue(forKey: key) else { return self.withdrawNomination(of: key) }
        placement.node.residents.removeAll { $0.pod === placement.resident.pod }
        self.register(placement.resident, on: placement.node, times: -1)
        self.index.leave(placement.resident.group)
        self.releaseIfUnused(placement.node)
        return placement.resident.pod
    }

    private func register(_ resident: Resident, on node: NodeState, times: Int) {
        resident.group.nodes.add(node.slot, times: times)
        self.priorities.add(resident.pod.priority, times: times)
        self.count(resident, on: node, times: times)
    }

    /// Adds a pod to what filters see on a node, or removes it with -1. A caller that only simulates must undo the
    /// change.
    func count(_ resident: Resident, on node: NodeState, times: Int) {
        let pod = resident.pod
        self.resources[node.slot].requested.add(pod.demand.requests.standard, times: Int64(times))
        self.resources[node.slot].scoredRequests.add(pod.demand.scoredRequests, times: Int64(times))
        node.count(pod, times: times)
        for claim in pod.claims { self.claims.add(claim.key, times: times) }
        for counts in resident.group.counts { counts.add(times, on: node.slot) }
    }

    /// The pod of this name that is on a node or assumed there.
    func placed(_ key: ObjectKey) -> ScheduledPod? { self.placements[key]?.resident.pod }

    /// True if the pod's node is decided and only still to be written.
    func isAssumed(_ pod: ScheduledPod) -> Bool {
        self.placements[pod.key].map { $0.isAssumed && $0.resident.pod.uid == pod.uid } ?? false
    }

    /// The numbers of nodes and pods, by the types of `scheduler_cache_size`.
    var sizes: [(type: String, count: Int)] {
        let assumed = self.placements.values.count(where: \.isAssumed)
        return [("assumed_pods", assumed), ("nodes", self.slots.count), ("pods", self.placements.count)]
    }

    // MARK: Nominations

    var hasNominations: Bool { !self.nominations.isEmpty }

    /// Nominates a pod to a node; an empty name clears the nomination.
    func nominate(_ pod: ScheduledPod, to name: String) {
        self.withdrawNomination(of: pod.key)
        guard !name.isEmpty, self.placements[pod.key] == nil else { return }
        let nomination = Placement(
            resident: Resident(pod: pod, group: self.index.join(pod.traits)),
            node: self.state(of: name)
        )
        nomination.node.nominated.append(nomination.resident)
        self.nominations[pod.key] = nomination
    }

    /// The node on which room is being made for a pod.
    func nomination(of key: ObjectKey) -> String? { self.nominations[key]?.node.name }

    /// Returns the pods nominated to a node that have a lower priority than this pod.
    func outdone(by pod: ScheduledPod, on name: String) -> [CoreV1.Pod] {
        let others = self.node(name)?.nominated.map(\.pod) ?? []
        return others.filter { $0.priority < pod.priority }.sorted { $0.key < $1.key }.map(\.pod)
    }

    @discardableResult
    private func withdrawNomination(of key: ObjectKey) -> ScheduledPod? {
        guard self.hasNominations, let nomination = self.nominations.removeValue(forKey: key) else { return nil }
        nomination.node.nominated.removeAll { $0.pod === nomination.resident.pod }
        self.index.leave(nomination.resident.group)
        self.releaseIfUnused(nomination.node)
        return nomination.resident.pod
    }
}

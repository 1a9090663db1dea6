internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A node's index in the arrays of `ClusterState`, which stays the same as long as the node or a pod on it exists.
typealias NodeSlot = Int

/// The numbers of a node that every decision reads.
struct NodeResources {
    var allocatable = StandardAmounts()
    var requested = StandardAmounts()
    var scoredRequests = StandardAmounts()
}

/// A node with the pods that are on it, or soon will be. Only `ClusterState` changes it.
final class NodeState {
    let name: String
    let slot: NodeSlot
    /// The Node object; nil while the node is known only from pods that name it.
    private(set) var node: CoreV1.Node?
    private(set) var labels: [String: String] = [:]
    private(set) var taints: [CoreV1.Taint] = []
    private(set) var isUnschedulable = false
    var residents: [Resident] = []
    /// Pods without a node for which room is being made here.
    var nominated: [Resident] = []
    var extendedAllocatable: [String: Int64] = [:]
    private(set) var extendedRequested: [String: Int64] = [:]
    private(set) var hostPorts = Multiset<PodDemand.HostPort>()
    private(set) var disks = Multiset<PodDemand.Disk>()
    private(set) var claims = Multiset<ObjectKey>()

    init(name: String, slot: NodeSlot) {
        self.name = name
        self.slot = slot
    }

    /// - Returns: true if the node's existence, labels, taints or cordon have changed.
    func set(_ node: CoreV1.Node?) -> Bool {
        let before = (self.node == nil, self.labels, self.taints, self.isUnschedulable)
        self.node = node
        self.labels = node?.metadata.labels ?? [:]
        self.taints = node?.spec.taints ?? []
        self.isUnschedulable = node?.spec.unschedulable ?? false
        return before != (node == nil, self.labels, self.taints, self.isUnschedulable)
    }

    /// Counts a pod's extended resources, host ports, disks and PVCs on the node; a `times` of -1 removes them.
    func count(_ pod: ScheduledPod, times: Int) {
        for (name, amount) in pod.demand.requests.extended {
            let sum = (self.extendedRequested[name] ?? 0) &+ amount &* Int64(times)
            self.extendedRequested[name] = sum == 0 ? nil : sum
        }
        for port in pod.demand.hostPorts { self.hostPorts.add(port, times: times) }
        for disk in pod.demand.disks { self.disks.add(disk, times: times) }
        for claim in pod.claims { self.claims.add(claim.key, times: times) }
    }
}

/// A pod on a node, or nominated to it.
struct Resident {
    let pod: ScheduledPod
    let group: PodGroup
}

/// A set that counts how often each element was added.
struct Multiset<Element: Hashable> {
    private(set) var counts: [Element: Int] = [:]

    var elements: some Collection<Element> { self.counts.keys }

    func contains(_ element: Element) -> Bool { self.counts[element] != nil }

    /// Adds an element `times` times, or removes it if `times` is negative.
    mutating func add(_ element: Element, times: Int) {
        let count = (self.counts[element] ?? 0) + times
        precondition(count >= 0, "\(element) is taken out \(-count) times more often than it was added")
        self.counts[element] = count == 0 ? nil : count
    }
}

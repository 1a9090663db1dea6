internal import KubernetesAPI
internal import Wire

/// The pods that have the same traits.
final class PodGroup {
    let traits: PodTraits
    /// The number of the group's pods that are on a node or nominated to one.
    var members = 0
    /// The nodes that the group's pods are on.
    var nodes = Multiset<NodeSlot>()
    /// The counts that its pods are part of.
    var counts: [DomainCounts] = []

    init(_ traits: PodTraits) { self.traits = traits }
}

/// The topology domains of a node label: nodes with the same value are in the same domain.
struct TopologyDomains {
    /// The domain of each node, or -1 without the label.
    private(set) var ofNode: [Int32] = []
    private(set) var count = 0

    init(key: String, nodes: [NodeState]) {
        var numbers: [String: Int32] = [:]
        self.ofNode = nodes.map { node in
            guard let value = node.labels[key] else { return -1 }
            if let known = numbers[value] { return known }
            numbers[value] = Int32(numbers.count)
            return Int32(numbers.count - 1)
        }
        self.count = numbers.count
    }
}

/// The number of matching pods in each topology domain. It is counted once, and then follows each pod that comes or
/// goes: no decision looks at the pods of the cluster.
final class DomainCounts {
    /// The pods that are counted.
    enum Query: Hashable {
        /// The pods that a spread constraint selects, which excludes terminating ones.
        case selected(LabelSelector, namespace: String)
        case matchingAll([AffinityTerm])
        case carrying(AffinityTerm)

        func matches(_ pod: PodTraits, namespaces: [String: [String: String]]) -> Bool {
            switch self {
            case .selected(let selector, let namespace):
                pod.namespace == namespace && !pod.isTerminating && !selector.isEverything
                    && selector.matches(pod.labels)
            case .matchingAll(let terms): terms.allSatisfy { $0.matches(pod, namespaces: namespaces) }
            case .carrying(let term): pod.terms.contains(term)
            }
        }
    }

    /// The nodes whose pods are counted: all that have the topology key, unless this says more.
    struct Scope: Hashable {
        var labelKeys: [String] = []
        var selection: NodeSelection?
        var tolerations: [CoreV1.Toleration]?

        /// Each of a pod's constraints has the same lists, so hashing them all would take quadratic time.
        func hash(into hasher: inout Hasher) {
            hasher.combine(self.labelKeys.first)
            hasher.combine(self.labelKeys.count)
            hasher.combine(self.selection)
            hasher.combine(self.tolerations?.first)
        }

        func includes(_ node: NodeState) -> Bool {
            self.labelKeys.allSatisfy { node.labels[$0] != nil } && self.selection?.selects(node) != false
                && self.tolerations.flatMap(node.untoleratedTaint) == nil
        }
    }

    struct Key: Hashable {
        var query: Query
        var topologyKey: String
        var scope = Scope()
    }

    /// The counts at one moment, for a pass over nodes.
    struct Snapshot {
        let domains: [Int32]
        let counts: [Int32]

        /// The count of a node's domain; nil if it is in none.
        @inline(__always) subscript(node: NodeSlot) -> Int? {
            let domain = Int(self.domains[node])
            return domain < 0 ? nil : Int(self.counts[domain])
        }
    }

    let query: Query
    /// The number of domains that have a node in the scope.
    let domainsInScope: Int
    /// The smallest count among the domains in scope.
    private(set) var minimum = 0
    private(set) var total = 0
    private let domains: [Int32]
    private let isInScope: [Bool]
    private var counts: [Int32]
    /// The number of domains in scope that have each count.
    private var histogram: [Int]

    init(_ key: Key, domains: TopologyDomains, nodes: [NodeState]) {
        var isSeen = [Bool](repeating: false, count: domains.count)
        self.query = key.query
        self.domains = domains.ofNode
        self.isInScope = zip(nodes, domains.ofNode).map { node, domain in
            guard domain >= 0, key.scope.includes(node) else { return false }
            isSeen[Int(domain)] = true
            return true
        }
        self.domainsInScope = isSeen.count { $0 }
        self.counts = Array(repeating: 0, count: domains.count)
        self.histogram = [self.domainsInScope]
    }

    var snapshot: Snapshot { Snapshot(domains: self.domains, counts: self.counts) }

    /// Counts more matching pods on a node, or fewer.
    func add(_ change: Int, on node: NodeSlot) {
        // Slots that were added later belong to nodes that do not exist.
        guard node < self.isInScope.count, self.isInScope[node] else { return }
        let domain = Int(self.domains[node])
        let old = Int(self.counts[domain])
        let new = old + change
        precondition(new >= 0, "domain \(domain) had \(old) pods, and \(-change) leave it")
        self.counts[domain] = Int32(new)
        self.total += change
        while self.histogram.count <= new { self.histogram.append(0) }
        self.histogram[old] -= 1
        self.histogram[new] += 1
        self.minimum = min(self.minimum, new)
        while self.histogram[self.minimum] == 0 { self.minimum += 1 }
    }
}

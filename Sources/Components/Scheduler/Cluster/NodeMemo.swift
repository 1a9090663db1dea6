internal import KubernetesAPI
internal import Wire

/// The answers of all nodes to a question that does not depend on their pods. Each is computed when first needed and
/// holds until a node changes, so that the replicas of a workload pay for their selectors and tolerations once.
final class NodeMemo {
    /// The things that an answer depends on, beside the node.
    enum Question: Hashable {
        case schedulable
        case tolerated([CoreV1.Toleration])
        case untoleratedPreferences([CoreV1.Toleration])
        case selected(NodeSelection)
        case preferred([CoreV1.PreferredSchedulingTerm])
        case inZones([String: Set<String>])
        case imageLocality([String])
        case volumeLimit(driver: String)
    }

    private static let unknown = Int32.min

    private let nodes: [NodeState]
    private let compute: (NodeState) -> Int32
    private var answers: [Int32]

    init(nodes: [NodeState], compute: @escaping (NodeState) -> Int32) {
        self.nodes = nodes
        self.compute = compute
        self.answers = Array(repeating: Self.unknown, count: nodes.count)
    }

    subscript(node: NodeSlot) -> Int { self.answer(of: node, in: &self.answers) }

    /// The answers of some nodes, in their order.
    func answers(of nodes: [NodeSlot]) -> [Int] {
        self.withAnswers { answers in nodes.map { self.answer(of: $0, in: &answers) } }
    }

    /// Removes the nodes whose answer is 0.
    func removeRefusing(from nodes: inout [NodeSlot]) {
        self.withAnswers { answers in nodes.keep { self.answer(of: $0, in: &answers) != 0 } }
    }

    /// Accesses the property once for a whole pass, because each access is checked for exclusivity at run time.
    private func withAnswers<Result>(_ body: (inout [Int32]) -> Result) -> Result { body(&self.answers) }

    @inline(__always) private func answer(of node: NodeSlot, in answers: inout [Int32]) -> Int {
        if answers[node] == Self.unknown { answers[node] = self.compute(self.nodes[node]) }
        return Int(answers[node])
    }
}

/// A node selector and a required node affinity, of a pod or a volume.
struct NodeSelection: Hashable {
    private let labels: [String: String]
    private let affinity: CoreV1.NodeSelector?

    /// Nil if it selects every node.
    init?(labels: [String: String] = [:], affinity: CoreV1.NodeSelector?) {
        guard !labels.isEmpty || affinity != nil else { return nil }
        self.labels = labels
        self.affinity = affinity
    }

    init?(_ spec: CoreV1.PodSpec) {
        let affinity = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
        self.init(labels: spec.nodeSelector, affinity: affinity)
    }

    func selects(_ node: NodeState) -> Bool {
        guard self.labels.allSatisfy({ node.labels[$0.key] == $0.value }) else { return false }
        guard let affinity else { return true }
        return affinity.nodeSelectorTerms.contains { NodeTerm($0).isMet(byNode: node.name, labels: node.labels) }
    }

    /// The only nodes that can match, if every term lists node names, as for DaemonSet pods; otherwise nil.
    var nodeNames: Set<String>? {
        guard let terms = self.affinity?.nodeSelectorTerms, !terms.isEmpty else { return nil }
        var names: Set<String> = []
        for term in terms {
            let lists = term.matchFields.filter { $0.key == "metadata.name" && $0.operator == .in }.map(\.values)
            guard let first = lists.first else { return nil }
            names.formUnion(lists.reduce(Set(first)) { $0.intersection($1) })
        }
        return names
    }
}

extension Array where Element == NodeSlot {
    /// The nodes that are not among `kept`, which are in the same order.
    func removing(_ kept: [NodeSlot]) -> [NodeSlot] {
        var rest = kept[...]
        return self.filter { rest.first != $0 || rest.popFirst() == nil }
    }

    /// Keeps the nodes that pass, in their order.
    @inline(__always) mutating func keep(where passes: (NodeSlot) -> Bool) {
        var count = 0
        for place in self.indices where passes(self[place]) {
            if count != place { self[count] = self[place] }
            count += 1
        }
        self.removeLast(self.count - count)
    }
}

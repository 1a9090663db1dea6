internal import KubernetesAPI
internal import Wire

/// NodeAffinity: rules out nodes that the pod's selector or required affinity, or the profile's, does not match.
struct NodeAffinityFilter: Filter {
    /// The only nodes that need a look, if the pod names them.
    let nodeNames: Set<String>?
    private let enforced: NodeMemo?
    private let own: NodeMemo?

    init?(_ input: PluginInput) throws(Rejection) {
        let added = input.profile.addedAffinity?.requiredDuringSchedulingIgnoredDuringExecution
        let selection = NodeSelection(input.pod.pod.spec)
        guard added != nil || selection != nil else { return nil }
        self.nodeNames = selection?.nodeNames
        if self.nodeNames?.isEmpty == true { throw Rejection("pod affinity terms conflict", isFinal: true) }
        self.enforced = NodeSelection(affinity: added).map(input.cluster.memo(of:))
        self.own = selection.map(input.cluster.memo(of:))
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) {
        self.enforced?.removeRefusing(from: &nodes)
        self.own?.removeRefusing(from: &nodes)
    }

    func rejection(of node: NodeState) -> Rejection {
        self.enforced?[node.slot] == 0
            ? Rejection("node(s) didn't match scheduler-enforced node affinity", isFinal: true)
            : Rejection("node(s) didn't match Pod's node affinity/selector", isFinal: true)
    }
}

/// NodeAffinity: prefers nodes that match more of the pod's and the profile's preferred terms.
enum NodeAffinityScore: Score {
    static func scores(of nodes: [NodeSlot], _ input: PluginInput) -> [Int]? {
        let preferred = [input.profile.addedAffinity, input.pod.pod.spec.affinity?.nodeAffinity]
            .flatMap { $0?.preferredDuringSchedulingIgnoredDuringExecution ?? [] }
        guard !preferred.isEmpty else { return nil }
        let weights = input.cluster.memo(.preferred(preferred)) { node in
            let met = preferred.filter { NodeTerm($0.preference).isMet(byNode: node.name, labels: node.labels) }
            return Int32(clamping: met.reduce(0) { $0 + max(0, Int($1.weight)) })
        }
        return Self.normalized(weights.answers(of: nodes))
    }
}

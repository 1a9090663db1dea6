internal import KubernetesAPI
internal import Wire

/// NodeUnschedulable: rules out cordoned nodes.
struct UnschedulableFilter: Filter {
    private static let taint = CoreV1.Taint {
        $0.key = "node.kubernetes.io/unschedulable"
        $0.effect = .noSchedule
    }

    private let schedulable: NodeMemo

    init?(_ input: PluginInput) {
        guard !input.pod.pod.spec.tolerations.contains(where: { $0.tolerates(Self.taint) }) else { return nil }
        self.schedulable = input.cluster.memo(.schedulable) { $0.isUnschedulable ? 0 : 1 }
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) { self.schedulable.removeRefusing(from: &nodes) }

    func rejection(of node: NodeState) -> Rejection { Rejection("node(s) were unschedulable", isFinal: true) }
}

/// TaintToleration: rules out nodes with taints that the pod does not tolerate.
struct TaintFilter: Filter {
    private let tolerated: NodeMemo

    init?(_ input: PluginInput) {
        let tolerations = input.pod.pod.spec.tolerations
        self.tolerated = input.cluster.memo(.tolerated(tolerations)) { $0.untoleratedTaint(tolerations) == nil ? 1 : 0 }
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) { self.tolerated.removeRefusing(from: &nodes) }

    func rejection(of node: NodeState) -> Rejection { Rejection("node(s) had untolerated taint(s)", isFinal: true) }
}

/// TaintToleration: prefers nodes with fewer PreferNoSchedule taints that the pod does not tolerate.
enum TaintScore: Score {
    static func scores(of nodes: [NodeSlot], _ input: PluginInput) -> [Int]? {
        let tolerations = input.pod.pod.spec.tolerations.filter { $0.effect.isEmpty || $0.effect == .preferNoSchedule }
        let counts = input.cluster.memo(.untoleratedPreferences(tolerations)) { node in
            let count = node.taints.count { taint in
                taint.effect == .preferNoSchedule && !tolerations.contains { $0.tolerates(taint) }
            }
            return Int32(clamping: count)
        }
        return Self.normalized(counts.answers(of: nodes))?.map { 100 - $0 }
    }
}

extension NodeState {
    /// The first taint that keeps a pod with these tolerations away.
    func untoleratedTaint(_ tolerations: [CoreV1.Toleration]) -> CoreV1.Taint? {
        self.taints.first { taint in
            (taint.effect == .noSchedule || taint.effect == .noExecute)
                && !tolerations.contains { $0.tolerates(taint) }
        }
    }
}

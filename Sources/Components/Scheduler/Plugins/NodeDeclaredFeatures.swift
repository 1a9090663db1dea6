internal import KubernetesAPI

/// NodeDeclaredFeatures: rules out nodes whose kubelets do not declare the features that the pod uses.
struct DeclaredFeaturesFilter: Filter {
    private let needed: [DeclaredFeature]
    private let cluster: ClusterState

    init?(_ input: PluginInput) {
        self.needed = DeclaredFeature.needed(toRun: input.pod.pod.spec)
        self.cluster = input.cluster
        if self.needed.isEmpty { return nil }
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) {
        let states = self.cluster.nodes
        for feature in self.needed { nodes.keep { states[$0].node.map(feature.isDeclared) ?? false } }
    }

    func rejection(of node: NodeState) -> Rejection {
        Rejection("node(s) didn't match Pod's required features", isFinal: true)
    }
}

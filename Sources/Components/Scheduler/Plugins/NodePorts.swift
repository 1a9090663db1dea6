/// NodePorts: rules out nodes on which one of the pod's host ports is taken.
struct NodePortsFilter: Filter {
    private let ports: [PodDemand.HostPort]
    private let cluster: ClusterState

    init?(_ input: PluginInput) {
        guard !input.pod.demand.hostPorts.isEmpty else { return nil }
        self.ports = input.pod.demand.hostPorts
        self.cluster = input.cluster
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) {
        let states = self.cluster.nodes
        nodes.keep { node in
            !states[node].hostPorts.elements.contains { taken in self.ports.contains(where: taken.conflicts) }
        }
    }

    func rejection(of node: NodeState) -> Rejection {
        Rejection("node(s) didn't have free ports for the requested pod ports", isFinal: false)
    }
}

internal import ControllerRuntime
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Frees simulated nodes of the taint that admission gives each new Node, once they say that they are Ready.
struct SimulatedNode: Controller {
    static let name = "simulated-node"
    /// The label of the nodes whose pods `SimulatedKubelet` reports on.
    static let label = "martlet.io/simulated"
    private static let notReady = "node.kubernetes.io/not-ready"

    /// Returns the Node with this number, from 1 on, which is Ready and has room for any test.
    static func make(_ number: Int) throws -> CoreV1.Node {
        let name = JSONValue.string("node-\(number)")
        let room: JSONValue = ["cpu": "1000", "memory": "4Ti", "ephemeral-storage": "4Ti", "pods": "1000"]
        var labels: JSONObject = ["kubernetes.io/hostname": name, "kubernetes.io/os": "linux"]
        labels[Self.label] = "true"
        // The address is from a range for benchmarks (RFC 2544), at which no real machine answers.
        let address = JSONValue.string("198.18.\(number / 256).\(number % 256)")
        let status: JSONValue = [
            "capacity": room, "allocatable": room, "addresses": [["type": "InternalIP", "address": address]],
            "conditions": [["type": "Ready", "status": "True", "reason": "Simulated"]],
        ]
        let node: JSONValue = ["metadata": ["name": name, "labels": .object(labels)], "status": status]
        return try CoreV1.Node(json: node.encoded)
    }

    var watches: [Watch<ObjectKey>] { [.objects(CoreV1.Node.self)] }

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard var node = world.get(CoreV1.Node.self, key), node.metadata.labels[Self.label] != nil,
            node.status.conditions.contains(where: { $0.type == .ready && $0.status == .true }),
            node.spec.taints.contains(where: { $0.key == Self.notReady })
        else { return Reconciliation() }
        node.spec.taints.removeAll { $0.key == Self.notReady }
        return Reconciliation([.update(node)])
    }
}

package import ControllerRuntime
package import Core
internal import Documents
internal import KubernetesAPI
package import KubernetesClient

/// Tells kubelets that poll Secrets and ConfigMaps how long to cache them: the more nodes there are, the longer.
package struct NodeTTLController: Controller {
    package static let name = "ttl-controller"
    private static let annotation = "node.alpha.kubernetes.io/ttl"
    /// The ranges overlap, so that a cluster whose size wavers at a bound does not rewrite all nodes again and again.
    private static let steps: [(nodes: ClosedRange<Int>, seconds: String)] = [
        (0...100, "0"), (90...500, "15"), (450...1000, "30"), (900...2000, "60"), (1800...10_000, "300"),
        (9000...Int.max, "600"),
    ]

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            Watch(CoreV1.Node.resource) { change, world in
                let nodes = world[CoreV1.Node.resource]
                let before = nodes.count + (change.new == nil ? 1 : 0) - (change.old == nil ? 1 : 0)
                if Self.steps.contains(where: { $0.nodes.contains(before) && !$0.nodes.contains(nodes.count) }) {
                    return nodes.keys
                }
                return Self.correction(of: change.metadata, among: nodes.count) == nil
                    ? [] : [ObjectKey(change.metadata)]
            }
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let node = world.get(CoreV1.Node.self, key),
            let seconds = Self.correction(of: node.metadata, among: world[CoreV1.Node.resource].count)
        else { return Reconciliation() }
        var annotations: JSONObject = [:]
        annotations[Self.annotation] = .string(seconds)
        let patch: JSONValue = ["metadata": ["annotations": .object(annotations)]]
        return Reconciliation([Write(.patch(CoreV1.Node.resource, key, patch)).tolerating(.notFound)])
    }

    /// The annotation's value in a cluster of `count` nodes; nil if the node has one that fits.
    private static func correction(of node: MetaV1.ObjectMeta, among count: Int) -> String? {
        let fitting = Self.steps.filter { $0.nodes.contains(count) }.map(\.seconds)
        return fitting.contains(node.annotations[Self.annotation] ?? "") ? nil : fitting.first
    }
}

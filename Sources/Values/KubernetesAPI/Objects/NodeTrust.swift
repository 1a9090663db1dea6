/// The trust that an administrator has given a node. Whoever has a join token can make a Node and write its status,
/// but no node can give itself one of these labels.
package enum NodeTrust: Comparable, Sendable {
    case untrusted
    /// The node may get traffic from outside: it serves ingress, and load balancers have its addresses.
    case traffic
    /// The node may also say which image a tag means.
    case full

    /// The label of control planes, which are fully trusted.
    package static let controlPlaneLabel = "node-role.kubernetes.io/control-plane"
    /// The label of trusted workers.
    package static let label = "node-restriction.kubernetes.io/trusted"
    /// The value of `label` that gives `traffic`.
    package static let trafficValue = "traffic"
    /// The values of `label` that count. Any other, such as `false`, gives no trust.
    package static let values: [String: NodeTrust] = ["": .full, "true": .full, Self.trafficValue: .traffic]

    /// Reads a Node's labels.
    /// - Parameter ingressNodes: the selectors by which an administrator has chosen nodes to serve ingress, and so
    ///   has trusted them with traffic.
    package init(of node: CoreV1.Node, ingressNodes: [LabelSelector] = []) {
        let labels = node.metadata.labels
        let granted = labels[Self.label].flatMap { Self.values[$0] } ?? .untrusted
        let chosen: NodeTrust = ingressNodes.contains { $0.matches(labels) } ? .traffic : .untrusted
        self = labels[Self.controlPlaneLabel] == nil ? max(granted, chosen) : .full
    }
}

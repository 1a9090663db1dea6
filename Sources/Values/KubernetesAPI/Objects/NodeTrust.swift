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
    package init(of node: CoreV1.Node) {
        let labels = node.metadata.labels
        let granted = labels[Self.label].flatMap { Self.values[$0] } ?? .untrusted
        self = labels[Self.controlPlaneLabel] == nil ? granted : .full
    }
}

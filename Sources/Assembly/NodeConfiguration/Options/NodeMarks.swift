package import KubernetesAPI
internal import Settings

/// The labels and taints that a node's settings put on its Node. This type does no I/O.
///
/// Annotations record what was put there, so that a changed setting takes effect at the next start, while labels and
/// taints that were changed with kubectl in the meantime stay as they are.
package struct NodeMarks: Hashable, Sendable {
    private static let labelsAnnotation = "martlet.io/configured-labels"
    private static let taintsAnnotation = "martlet.io/configured-taints"

    let labels: [String: String]
    let taints: [CoreV1.Taint]

    package var isEmpty: Bool { self.labels.isEmpty && self.taints.isEmpty }

    /// The labels with which a kubelet may register its Node.
    var kubeletLabels: [String: String] { self.labels.filter { KubeletLabels.isAllowed($0.key) } }

    /// The Node with these labels in place of those that were configured before.
    package func labelling(_ node: CoreV1.Node) -> CoreV1.Node {
        let former = (try? [String: String](flagText: node.metadata.annotations[Self.labelsAnnotation] ?? "")) ?? [:]
        guard former != self.labels else { return node }
        var node = node
        for key in former.keys { node.metadata.labels[key] = nil }
        for (key, value) in self.labels { node.metadata.labels[key] = value }
        node.metadata.annotations[Self.labelsAnnotation] = self.labels.flagText.nonEmpty
        return node
    }

    /// The Node with these taints in place of those that were configured before. Taints that stay keep their order.
    package func tainting(_ node: CoreV1.Node) -> CoreV1.Node {
        let former = (try? [CoreV1.Taint](flagText: node.metadata.annotations[Self.taintsAnnotation] ?? "")) ?? []
        guard former != self.taints else { return node }
        func isSame(_ one: CoreV1.Taint, _ other: CoreV1.Taint) -> Bool {
            one.key == other.key && one.effect == other.effect
        }
        let replaced = former + self.taints
        var node = node
        node.spec.taints.removeAll { taint in
            replaced.contains { isSame($0, taint) }
                && !self.taints.contains { isSame($0, taint) && $0.value == taint.value }
        }
        let kept = node.spec.taints
        node.spec.taints += self.taints.filter { taint in !kept.contains { isSame($0, taint) } }
        node.metadata.annotations[Self.taintsAnnotation] = self.taints.flagText.nonEmpty
        return node
    }
}

extension ClusterOptions {
    package var marks: NodeMarks { NodeMarks(labels: self.node.labels, taints: self.node.taints) }
}

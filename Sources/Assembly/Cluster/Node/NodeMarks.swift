internal import ArgumentParser
internal import KubernetesAPI

/// The labels and taints that a node's settings put on its Node. This type does no I/O.
///
/// Annotations record what was put there, so that a changed setting takes effect at the next start, while labels and
/// taints that were changed with kubectl in the meantime stay as they are.
struct NodeMarks: Hashable, Sendable {
    /// The flags that set the labels and taints.
    struct Flags: ParsableArguments {
        @Option(help: "Labels of the Node, as key=value,key=value.") var nodeLabels = ""
        @Option(help: "Taints of the Node, as key=value:effect,key:effect.") var nodeTaints = ""

        func marks(isWorker: Bool) throws -> NodeMarks {
            let marks: NodeMarks
            do {
                marks = try NodeMarks(labelText: self.nodeLabels, taintText: self.nodeTaints)
            } catch {
                throw BootstrapError(.badOption, "\(error)")
            }
            guard isWorker, let key = marks.labels.keys.filter({ !KubeletLabels.isAllowed($0) }).min() else {
                return marks
            }
            let remedy = "an administrator can, with `kubectl label node`"
            throw BootstrapError(.badOption, "--node-labels: a worker may not give itself \(key); \(remedy)")
        }
    }

    private static let labelsAnnotation = "martlet.io/configured-labels"
    private static let taintsAnnotation = "martlet.io/configured-taints"

    private var labelText = ""
    private var taintText = ""
    private(set) var labels: [String: String] = [:]
    private(set) var taints: [CoreV1.Taint] = []

    init() {}

    init(labelText: String, taintText: String) throws {
        self.labelText = labelText
        self.taintText = taintText
        self.labels = try KubeletNodeFlags.labels(labelText)
        self.taints = try KubeletNodeFlags.taints(taintText, flag: "--node-taints")
    }

    var isEmpty: Bool { self.labels.isEmpty && self.taints.isEmpty }

    /// The labels with which a kubelet may register its Node.
    var kubeletLabels: [String: String] { self.labels.filter { KubeletLabels.isAllowed($0.key) } }

    /// The Node with these labels in place of those that were configured before.
    func labelling(_ node: CoreV1.Node) -> CoreV1.Node {
        let former = node.metadata.annotations[Self.labelsAnnotation] ?? ""
        guard former != self.labelText else { return node }
        var node = node
        for key in ((try? KubeletNodeFlags.labels(former)) ?? [:]).keys { node.metadata.labels[key] = nil }
        for (key, value) in self.labels { node.metadata.labels[key] = value }
        node.metadata.annotations[Self.labelsAnnotation] = self.labelText.isEmpty ? nil : self.labelText
        return node
    }

    /// The Node with these taints in place of those that were configured before. Taints that stay keep their order.
    func tainting(_ node: CoreV1.Node) -> CoreV1.Node {
        let former = node.metadata.annotations[Self.taintsAnnotation] ?? ""
        guard former != self.taintText else { return node }
        func isSame(_ one: CoreV1.Taint, _ other: CoreV1.Taint) -> Bool {
            one.key == other.key && one.effect == other.effect
        }
        let replaced = ((try? KubeletNodeFlags.taints(former, flag: "")) ?? []) + self.taints
        var node = node
        node.spec.taints.removeAll { taint in
            replaced.contains { isSame($0, taint) }
                && !self.taints.contains { isSame($0, taint) && $0.value == taint.value }
        }
        let kept = node.spec.taints
        node.spec.taints += self.taints.filter { taint in !kept.contains { isSame($0, taint) } }
        node.metadata.annotations[Self.taintsAnnotation] = self.taintText.isEmpty ? nil : self.taintText
        return node
    }
}

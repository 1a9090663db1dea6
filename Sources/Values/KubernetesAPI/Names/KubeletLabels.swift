/// Labels of nodes that belong to kubelets.
package enum KubeletLabels {
    /// The well-known node labels with which a kubelet describes its machine.
    package static let known: Set<String> = [
        "beta.kubernetes.io/arch", "beta.kubernetes.io/instance-type", "beta.kubernetes.io/os",
        "failure-domain.beta.kubernetes.io/region", "failure-domain.beta.kubernetes.io/zone", "kubernetes.io/arch",
        "kubernetes.io/hostname", "kubernetes.io/os", "node.kubernetes.io/instance-type",
        "topology.kubernetes.io/region", "topology.kubernetes.io/zone",
    ]
    private static let domains = ["kubelet.kubernetes.io", "node.kubernetes.io"]

    /// True if a kubelet may set the label on its node: any label, but in Kubernetes' own domains only those meant for
    /// kubelets. The API server rejects nodes with others.
    package static func isAllowed(_ label: String) -> Bool {
        let parts = label.split(separator: "/", maxSplits: 1)
        let domain = parts.count == 2 ? String(parts[0]) : ""
        func isWithin(_ parent: String) -> Bool { domain == parent || domain.hasSuffix("." + parent) }
        guard isWithin("kubernetes.io") || isWithin("k8s.io") else { return true }
        return Self.known.contains(label) || Self.domains.contains(where: isWithin)
    }
}

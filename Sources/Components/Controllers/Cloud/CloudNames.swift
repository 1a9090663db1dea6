internal import KubernetesAPI

/// The taints and the annotation of nodes under a cloud provider.
enum CloudNames {
    /// The key of the taint that a node has until it is initialized.
    static let uninitializedTaint = "node.cloudprovider.kubernetes.io/uninitialized"
    /// The key of the taint of a node whose instance is shut down.
    static let shutdownTaint = "node.cloudprovider.kubernetes.io/shutdown"
    /// The annotation with the kubelet's `--node-ip`.
    static let providedNodeIP = "alpha.kubernetes.io/provided-node-ip"
}

extension CoreV1.Node {
    func hasTaint(_ key: String) -> Bool { self.spec.taints.contains { $0.key == key } }
}

package import KubernetesAPI

extension CoreV1.Node {
    /// The annotation that tells a cloud controller manager the kubelet's `--node-ip`.
    static let providedIPAnnotation = "alpha.kubernetes.io/provided-node-ip"

    /// Taints a new node, so that no pod is scheduled until a cloud controller manager has initialized it.
    /// - Parameter providedIPs: addresses that the provider must confirm, separated by commas.
    package mutating func awaitCloudProvider(providedIPs: String?) {
        let key = "node.cloudprovider.kubernetes.io/uninitialized"
        self.spec.taints.removeAll { $0.key == key }
        self.spec.taints.append(
            CoreV1.Taint {
                $0.key = key
                $0.value = "true"
                $0.effect = .noSchedule
            }
        )
        self.metadata.annotations[Self.providedIPAnnotation] = providedIPs
    }
}

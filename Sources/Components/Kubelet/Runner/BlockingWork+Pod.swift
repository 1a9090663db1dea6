internal import KubernetesAPI

extension BlockingWork.Pod {
    init(_ pod: CoreV1.Pod) {
        self.init(uid: pod.metadata.uid, namespace: pod.metadata.namespace, name: pod.metadata.name)
    }

    /// The pod of a container or sandbox that has these labels.
    init(labels: [String: String]) {
        self.init(
            uid: labels[KubernetesLabel.podUID] ?? "",
            namespace: labels[KubernetesLabel.podNamespace] ?? "",
            name: labels[KubernetesLabel.podName] ?? ""
        )
    }
}

internal import KubernetesAPI
internal import KubernetesClient

extension GuardedWork {
    /// The kubelet's work on a pod.
    init(pod: CoreV1.Pod) { self.init("kubelet", on: pod.underlying) }
}

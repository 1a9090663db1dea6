internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A pod with what scheduling looks at computed once.
struct ScheduledPod: Sendable {
    let pod: CoreV1.Pod
    let key: ObjectKey
    let labels: [String: String]
    let priority: Int32
    let demand: PodDemand
    /// The pod's anti-affinity terms, which are checked for every other pod.
    let antiAffinity: [AffinityTerm]

    init(_ pod: CoreV1.Pod) {
        self.pod = pod
        let metadata = pod.metadata
        self.key = ObjectKey(metadata)
        self.labels = metadata.labels
        self.priority = pod.spec.priority ?? 0
        self.demand = PodDemand(pod)
        let terms = pod.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
        self.antiAffinity = terms.map { AffinityTerm($0, of: pod) }
    }
}

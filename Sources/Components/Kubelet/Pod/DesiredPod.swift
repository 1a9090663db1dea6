internal import Core
internal import KubernetesAPI

/// The desired state of a pod, with the lists of its spec unpacked once per change.
struct DesiredPod: Sendable {
    let pod: CoreV1.Pod
    let initContainers: [CoreV1.Container]
    let containers: [CoreV1.Container]
    let ephemeralContainers: [CoreV1.Container]
    let imageVolumes: [CoreV1.Container]
    let volumes: [PodVolume]
    let restartPolicy: CoreV1.RestartPolicy
    /// True if a container has a rule that restarts all of them.
    let mayRestartAll: Bool
    /// The downward API values that the pod's volumes should contain.
    let volumeTexts: [String?]
    private let byName: [String: CoreV1.Container]

    init(_ pod: CoreV1.Pod, node: NodeFacts) {
        let spec = pod.spec
        self.pod = pod
        self.initContainers = spec.initContainers
        self.containers = spec.containers
        self.ephemeralContainers = spec.ephemeralContainers.map(\.container)
        self.imageVolumes = spec.imageVolumes
        let all = self.containers + self.initContainers + self.ephemeralContainers + self.imageVolumes
        self.byName = Dictionary(all.map { ($0.name, $0) }) { first, _ in first }
        self.volumes = spec.volumesToMount
        self.mayRestartAll = (self.initContainers + self.containers).contains { container in
            container.restartPolicyRules.contains { $0.action == .restartAllContainers }
        }
        self.volumeTexts = PodFields(pod: pod, node: node, podIPs: []).volumeTexts
        self.restartPolicy = spec.restartPolicy.isEmpty ? .always : spec.restartPolicy
    }

    /// The termination grace period: that of the deletion, or else that of the spec. At least a second.
    func grace(atMost limit: Duration? = nil) -> Duration {
        let spec = self.pod.spec.terminationGracePeriodSeconds ?? 30
        let wanted = Duration.wished(seconds: self.pod.metadata.deletionGracePeriodSeconds ?? spec)
        return max(.seconds(1), min(wanted, limit ?? wanted))
    }

    func container(_ name: String) -> CoreV1.Container? {
        self.byName[name]
    }

    /// Returns the pseudo containers of the image volumes that a container mounts.
    func imageVolumes(of container: CoreV1.Container) -> [CoreV1.Container] {
        guard !self.imageVolumes.isEmpty else { return [] }
        let names = Set(container.volumeMounts.map { CoreV1.PodSpec.imageName(ofVolume: $0.name) })
        return self.imageVolumes.filter { names.contains($0.name) }
    }
}

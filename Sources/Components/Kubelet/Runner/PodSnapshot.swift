internal import KubernetesAPI

/// A snapshot of a `PodMachine`'s state at the time it requested an action.
struct PodSnapshot: Sendable {
    let pod: CoreV1.Pod
    let observation: PodObservation
    let status: CoreV1.PodStatus
    private let nodeIPs: [String]

    init(_ machine: PodMachine) {
        self.pod = machine.pod
        self.observation = machine.runtime.observation ?? PodObservation()
        self.status = machine.status
        self.nodeIPs = machine.node.ips
    }

    /// The pod with the status as it is now.
    var shown: CoreV1.Pod {
        var pod = self.pod
        pod.status = self.status
        guard self.pod.usesClaims else { return pod }
        pod.status.resourceClaimStatuses = self.pod.status.resourceClaimStatuses
        pod.status.extendedResourceClaimStatus = self.pod.status.extendedResourceClaimStatus
        return pod
    }

    func container(_ name: String) -> CoreV1.Container? {
        (self.pod.spec.allContainers + self.pod.spec.imageVolumes).first { $0.name == name }
    }

    /// The addresses that the pod's containers have.
    var podIPs: [String] {
        if self.pod.spec.hostNetwork { return self.nodeIPs }
        let sandbox = self.observation.sandboxes.first { $0.isReady }
        let ips = sandbox?.ips ?? []
        return ips.isEmpty ? self.status.podIPs.map(\.ip) : ips
    }
}

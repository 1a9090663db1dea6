internal import KubernetesAPI

extension CoreV1.Pod {
    /// Returns the `oom_score_adj` of one of the pod's containers: -1000 is never killed, 1000 first.
    func oomScoreAdjust(of container: CoreV1.Container, memoryCapacityBytes: Int64) -> Int64 {
        let spec = self.spec
        let quality = CoreV1.PodQOSClass.of(self)
        let isNodeCritical = spec.priorityClassName == "system-node-critical" && EvictionRanking.isCritical(self)
        if isNodeCritical || quality == .guaranteed { return -997 }
        if quality == .bestEffort { return 1000 }
        func request(_ container: CoreV1.Container) -> Double {
            Double((container.resources.requests["memory"] ?? container.resources.limits["memory"])?.amount.value ?? 0)
        }
        var bytes = request(container)
        // A sidecar must not be killed before all the containers that it serves.
        if container.isSidecar { bytes = max(bytes, spec.containers.map(request).min() ?? 0) }
        // The containers share equally what the pod requests beyond their own requests.
        if let whole = spec.resources?.requests["memory"]?.amount.value {
            let rest = Double(whole) - Double(PodResources.containerRequests(of: spec)["memory"]?.value ?? 0)
            bytes += max(0, rest) / Double(max(1, spec.initContainers.count + spec.containers.count))
        }
        let share = 1000 * max(0, bytes) / Double(max(1, memoryCapacityBytes))
        return min(max(3, 1000 - Int64(min(share, 1000))), 999)
    }
}

internal import KubernetesAPI

/// Cgroup settings derived from pods' resource requirements. Pure.
extension CgroupSettings {
    /// A value that stands for no limit, because it is more than any machine has.
    private static let hugePagesUnlimited: Int64 = 1 << 62

    /// Returns the settings of a pod's cgroup.
    static func pod(_ pod: CoreV1.Pod, _ configuration: Kubelet.Configuration, pageSizes: [String]) -> CgroupSettings {
        let requests = PodResources.requests(of: pod.spec)
        let limits = pod.spec.enforcedLimits
        var settings = CgroupSettings()
        settings.cpuShares = ContainerResources.shares(milliCPU: requests["cpu"]?.milliValue ?? 0)
        if let limit = limits["cpu"]?.milliValue {
            settings.cpuPeriodMicroseconds = ContainerResources.periodMicroseconds
            let isEnforced = configuration.enforcesCPULimit(of: pod.spec.allContainers, in: pod)
            settings.cpuQuotaMicroseconds = isEnforced ? ContainerResources.quota(milliCPU: limit) : -1
        }
        settings.memoryBytes = limits["memory"]?.value
        if configuration.podProcessesMax > 0 { settings.processes = configuration.podProcessesMax }
        // A pod gets no huge pages unless it requests them.
        for size in pageSizes { settings.hugePagesBytes[size] = 0 }
        for (resource, quantity) in requests {
            guard let size = ContainerResources.hugePageSize(resource), pageSizes.contains(size) else { continue }
            settings.hugePagesBytes[size] = quantity.value
        }
        return settings
    }

    /// Returns the settings of the Burstable or BestEffort cgroup, whose CPU shares follow its pods' total request.
    static func quality(milliCPU: Int64, pageSizes: [String]) -> CgroupSettings {
        CgroupSettings(
            cpuShares: ContainerResources.shares(milliCPU: milliCPU),
            hugePagesBytes: Dictionary(uniqueKeysWithValues: pageSizes.map { ($0, Self.hugePagesUnlimited) })
        )
    }
}

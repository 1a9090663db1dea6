internal import KubernetesAPI

/// Cgroup settings derived from pods' resource requirements. Pure.
extension CgroupSettings {
    /// More than any machine has.
    private static let hugePagesUnlimited: Int64 = 1 << 62

    /// The settings of a pod's group: limits count where every container has one, as without one it may use what there
    /// is.
    static func pod(_ pod: CoreV1.Pod, _ configuration: Kubelet.Configuration, pageSizes: [String]) -> CgroupSettings {
        let requests = PodResources.requests(of: pod.spec)
        let limits = PodResources.limits(of: pod.spec)
        let containers = pod.spec.initContainers + pod.spec.containers
        var settings = CgroupSettings()
        settings.cpuShares = ContainerResources.shares(milliCPU: requests["cpu"]?.milliValue ?? 0)
        func isLimited(_ resource: String) -> Bool {
            containers.allSatisfy { !($0.resources.limits[resource]?.amount.isZero ?? true) }
        }
        if isLimited("cpu"), let limit = limits["cpu"]?.milliValue {
            settings.cpuPeriodMicroseconds = ContainerResources.periodMicroseconds
            settings.cpuQuotaMicroseconds =
                configuration.enforcesCPULimits ? ContainerResources.quota(milliCPU: limit) : -1
        }
        if isLimited("memory") { settings.memoryBytes = limits["memory"]?.value }
        if configuration.podProcessesMax > 0 { settings.processes = configuration.podProcessesMax }
        // Huge pages are only for those who ask.
        for size in pageSizes { settings.hugePagesBytes[size] = 0 }
        for (resource, quantity) in requests {
            guard let size = ContainerResources.hugePageSize(resource), pageSizes.contains(size) else { continue }
            settings.hugePagesBytes[size] = quantity.value
        }
        return settings
    }

    /// The settings of the group for burstable or best-effort pods: together they weigh as much as they ask for.
    static func quality(milliCPU: Int64, pageSizes: [String]) -> CgroupSettings {
        CgroupSettings(
            cpuShares: ContainerResources.shares(milliCPU: milliCPU),
            hugePagesBytes: Dictionary(uniqueKeysWithValues: pageSizes.map { ($0, Self.hugePagesUnlimited) })
        )
    }
}

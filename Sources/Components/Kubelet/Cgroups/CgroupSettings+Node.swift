internal import KubernetesAPI

/// Cgroup settings derived from the node's capacity and reserved resources. Pure.
extension CgroupSettings {
    /// Returns the settings of the cgroup of all pods. Reserved resources are subtracted if node allocatable is
    /// enforced on pods.
    static func pods(on machine: MachineFacts, _ configuration: Kubelet.Configuration) -> CgroupSettings {
        let isEnforced = configuration.nodeEnforcement.contains(.pods)
        let reserved = isEnforced ? configuration.reserved : [:]
        var settings = CgroupSettings()
        settings.cpuShares = ContainerResources.shares(
            milliCPU: machine.cpuCores * 1000 - min(machine.cpuCores * 1000, reserved["cpu"]?.milliValue ?? 0)
        )
        // Memory that is set aside for huge pages is not available as ordinary memory.
        let hugePagesBytes = isEnforced ? machine.hugePagesBytes.values.reduce(0, +) : 0
        let memory = machine.memoryBytes - min(machine.memoryBytes, hugePagesBytes)
        settings.memoryBytes = memory - min(memory, reserved["memory"]?.value ?? 0)
        if machine.processesMax > 0 {
            settings.processes = machine.processesMax - min(machine.processesMax, reserved["pid"]?.value ?? 0)
        }
        for (size, bytes) in machine.hugePagesBytes {
            guard let name = ContainerResources.hugePageSize("hugepages-" + size) else { continue }
            settings.hugePagesBytes[name] = bytes
        }
        return settings
    }

    /// Returns the settings that limit a reserved cgroup to its reservation. With `compressible`, only CPU is set.
    static func reserved(_ amounts: [String: Quantity], compressible: Bool, features: FeatureGates) -> CgroupSettings {
        var settings = CgroupSettings()
        settings.cpuShares = amounts["cpu"].map { ContainerResources.shares(milliCPU: $0.milliValue) }
        guard !compressible else { return settings }
        settings.memoryBytes = amounts["memory"]?.value
        if features.has(.memoryQoS) { settings.memoryMinBytes = settings.memoryBytes }
        settings.processes = amounts["pid"]?.value
        return settings
    }
}

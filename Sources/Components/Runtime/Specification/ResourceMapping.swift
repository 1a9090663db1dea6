extension OCISpecification.Resources {
    /// CRI's resources; zero means unset there.
    init(_ resources: CRI.LinuxContainerResources) {
        self.init()
        if resources.memoryLimitInBytes != 0 || resources.memorySwapLimitInBytes != 0 {
            self.memory = OCISpecification.Memory(
                limit: resources.memoryLimitInBytes == 0 ? nil : resources.memoryLimitInBytes,
                swap: resources.memorySwapLimitInBytes == 0 ? nil : resources.memorySwapLimitInBytes
            )
        }
        var cpu = OCISpecification.CPU()
        if resources.cpuShares > 0 { cpu.shares = UInt64(resources.cpuShares) }
        if resources.cpuQuota != 0 { cpu.quota = resources.cpuQuota }
        if resources.cpuPeriod > 0 { cpu.period = UInt64(resources.cpuPeriod) }
        if !resources.cpusetCpus.isEmpty { cpu.cpus = resources.cpusetCpus }
        if !resources.cpusetMems.isEmpty { cpu.mems = resources.cpusetMems }
        self.cpu = cpu
        if !resources.hugepageLimits.isEmpty {
            self.hugepageLimits = resources.hugepageLimits.map { .init(pageSize: $0.pageSize, limit: $0.limit) }
        }
        if !resources.unified.isEmpty { self.unified = resources.unified }
    }

    /// Returns the resources without those that an OCI runtime would needlessly fail on.
    /// - Parameter hasQuota: whether the container has a CPU quota now.
    func applicable(on host: SpecificationBuilder.Host, hasQuota: Bool = false) -> Self {
        var resources = self
        // The kubelet sets a limit for each page size, which cannot be applied without the hugetlb controller.
        if host.missingControllers.contains("hugetlb") { resources.hugepageLimits = nil }
        // The node reports the lack of these two at its start, and in its status.
        if host.missingControllers.contains("cpu") { resources.cpu = nil }
        if host.missingControllers.contains("memory") {
            resources.memory = nil
            resources.unified = resources.unified?.filter { !$0.key.hasPrefix("memory.") }
        }
        // crun 1.8 cannot write "no quota" to cgroup v1.
        if resources.cpu?.quota == -1, !hasQuota { resources.cpu?.quota = nil }
        return resources
    }
}

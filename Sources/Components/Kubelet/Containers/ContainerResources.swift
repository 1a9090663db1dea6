internal import Core
internal import KubernetesAPI

/// A container's resource limits, as passed to the runtime. Pure.
enum ContainerResources {
    private static let sharesMin: Int64 = 2
    private static let sharesMax: Int64 = 262_144
    static let periodMicroseconds: Int64 = 100_000
    private static let quotaMin: Int64 = 1000
    /// The cap on CPU amounts: a million CPUs.
    static let milliCPUMax: Int64 = 1_000_000_000

    /// - Parameter present: the cgroup v2 files that the container was given before, if it is being resized.
    static func make(
        _ container: CoreV1.Container,
        in pod: CoreV1.Pod,
        node: NodeFacts,
        enforcesCPULimits: Bool = true,
        replacing present: [String: String] = [:]
    ) -> CRI.LinuxContainerResources {
        let size = ContainerSize(container, in: pod.spec).effective
        var resources = Self.make(
            requests: size.requests.mapValues(\.amount),
            limits: size.limits.mapValues(\.amount),
            enforcesCPULimits: enforcesCPULimits
        )
        if node.killsContainersWhole { resources.unified["memory.oom.group"] = "1" }
        for (name, value) in node.memoryQoS?.levels(of: container, in: pod).files(replacing: present) ?? [:] {
            resources.unified[name] = value
        }
        let swap = Self.swapBytes(of: container, in: pod, node: node)
        if resources.memoryLimitInBytes > 0 {
            resources.memorySwapLimitInBytes = resources.memoryLimitInBytes.plus(swap)
        } else if node.limitsSwap {
            resources.unified["memory.swap.max"] = "\(swap)"
        }
        resources.oomScoreAdj = pod.oomScoreAdjust(of: container, memoryCapacityBytes: node.memoryBytes)
        return resources
    }

    /// Returns the swap space that a container may use (KEP-2400).
    private static func swapBytes(of container: CoreV1.Container, in pod: CoreV1.Pod, node: NodeFacts) -> Int64 {
        guard node.podSwapBytes > 0, let request = container.resources.requests["memory"]?.amount.value,
            request > 0, request <= node.memoryBytes, request != container.resources.limits["memory"]?.amount.value,
            CoreV1.PodQOSClass.of(pod) == .burstable, !EvictionRanking.isCritical(pod)
        else { return 0 }
        return Int64(Double(request) / Double(node.memoryBytes) * Double(node.podSwapBytes))
    }

    /// Converts amounts to the values of a cgroup.
    static func make(requests: [String: Quantity], limits: [String: Quantity], enforcesCPULimits: Bool = true)
        -> CRI.LinuxContainerResources
    {
        var resources = CRI.LinuxContainerResources()
        let cpuLimit = limits["cpu"]
        let cpuRequest = requests["cpu"] ?? cpuLimit
        resources.cpuShares = Self.shares(milliCPU: cpuRequest?.milliValue ?? 0)
        if let milli = cpuLimit?.milliValue, milli > 0 {
            resources.cpuPeriod = Self.periodMicroseconds
            resources.cpuQuota = enforcesCPULimits ? Self.quota(milliCPU: milli) : -1
        }
        let memoryLimit = limits["memory"]?.value ?? 0
        if memoryLimit > 0 {
            resources.memoryLimitInBytes = memoryLimit
            // A swap limit that equals the memory limit allows no swap.
            resources.memorySwapLimitInBytes = memoryLimit
        }
        resources.hugepageLimits = limits.sorted { $0.key < $1.key }.compactMap { name, quantity in
            guard let size = Self.hugePageSize(name) else { return nil }
            return CRI.HugepageLimit {
                $0.pageSize = size
                $0.limit = UInt64(clamping: quantity.value)
            }
        }
        return resources
    }

    /// Returns a huge page size as cgroups name it: `2MB` for the resource `hugepages-2Mi`. Nil for other resources.
    static func hugePageSize(_ resource: String) -> String? {
        let prefix = "hugepages-"
        guard resource.hasPrefix(prefix),
            var size = (try? Quantity(String(resource.dropFirst(prefix.count))))?.value, size > 0
        else { return nil }
        var units = ["B", "KB", "MB", "GB"][...]
        while size % 1024 == 0, units.count > 1 {
            size /= 1024
            units.removeFirst()
        }
        return "\(size)\(units.first ?? "B")"
    }

    /// A CPU is worth 1024 shares.
    static func shares(milliCPU: Int64) -> Int64 {
        min(max(Self.sharesMin, min(milliCPU, Self.milliCPUMax) * 1024 / 1000), Self.sharesMax)
    }

    /// The CFS quota: CPU time per period.
    static func quota(milliCPU: Int64) -> Int64 {
        max(Self.quotaMin, min(milliCPU, Self.milliCPUMax) * Self.periodMicroseconds / 1000)
    }
}

internal import Core
internal import KubernetesAPI

/// The node's capacity and allocatable, without extended resources. Pure.
struct NodeCapacity {
    let configuration: Kubelet.Configuration
    let machine: MachineFacts
    /// The size of the file system of the kubelet's directory.
    let diskBytes: UInt64

    var capacity: [String: Resource.Quantity] {
        let kibibytes = self.machine.memoryBytes / 1024 * 1024
        let hugePages = self.machine.hugePagesBytes.map { size, bytes in
            ("hugepages-\(size)", Resource.Quantity(Quantity(bytes, format: .binarySI)))
        }
        return [
            "cpu": Resource.Quantity(Quantity(self.machine.cpuCores)),
            "memory": Resource.Quantity(Quantity(kibibytes, format: .binarySI)),
            "ephemeral-storage": Resource.Quantity(Quantity(Int64(clamping: self.diskBytes))),
            "pods": Resource.Quantity(Quantity(Int64(self.configuration.maxPods))),
        ].merging(hugePages) { own, _ in own }
    }

    /// The capacity minus the reserved resources, and minus the hard eviction thresholds of memory and disk.
    var allocatable: [String: Resource.Quantity] {
        var result = self.capacity
        let reserved = self.configuration.reserved
        // Memory that is set aside for huge pages is not available as ordinary memory.
        let kept = (reserved["memory"]?.value ?? 0) + self.machine.hugePagesBytes.values.reduce(0, +)
        let memory = self.aboveEviction(.memoryAvailable, of: self.machine.memoryBytes / 1024 * 1024) - kept
        result["memory"] = Resource.Quantity(Quantity(max(0, memory), format: .binarySI))
        let usable = self.aboveEviction(.nodeFSAvailable, of: Int64(clamping: self.diskBytes))
        let disk = usable - (reserved["ephemeral-storage"]?.value ?? 0)
        result["ephemeral-storage"] = Resource.Quantity(Quantity(max(0, disk)))
        let cpus = self.configuration.reservedCPUs.map { Int64($0.count) * 1000 }
        let milli = self.machine.cpuCores * 1000 - (cpus ?? reserved["cpu"]?.milliValue ?? 0)
        result["cpu"] = Resource.Quantity(Quantity(milli: max(0, milli)))
        return result
    }

    private func aboveEviction(_ signal: EvictionSignal, of capacity: Int64) -> Int64 {
        let threshold = self.configuration.evictionThresholds.first { $0.signal == signal && $0.isHard }
        return capacity - min(max(threshold?.value.units(of: capacity) ?? 0, 0), capacity)
    }
}

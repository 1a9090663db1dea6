internal import Glibc
internal import Linux

/// Reads the capacity and free amount of the node's memory, disks and PIDs. Blocking.
struct NodeUsageReader: Sendable {
    /// The numbers of proc_meminfo(5) that the kubelet uses, in bytes.
    struct Memory {
        let fields: [Substring: Int64]
        /// Available is what is outside the working set, which is `used` without the inactive file cache.
        let reading: NodeUsage.Reading
        /// The usage of the root cgroup: anonymous pages and the page cache. The kernel's own memory does not count,
        /// since most of it is caches that it gives back, such as those of inodes or of ZFS.
        let used: Int64

        /// The kernel's memory that it cannot give back, with the pool of huge pages.
        var unreclaimable: Int64 {
            Self.sum(of: ["SUnreclaim", "KernelStack", "PageTables", "Hugetlb"], in: self.fields)
        }

        /// The available memory without the pool of huge pages, which ordinary allocations cannot use.
        var availableBesideHugePages: Int64 { max(0, self.reading.available - (self.fields["Hugetlb"] ?? 0)) }

        static func read() -> Memory? { Files.line("/proc/meminfo").flatMap(Memory.init) }

        init?(_ text: String) {
            let prefixes = [
                "Mem", "Inactive", "Anon", "Swap", "Buffers", "Cached", "SUnreclaim", "KernelStack", "Page", "Hugetlb",
            ]
            var fields: [Substring: Int64] = [:]
            for line in text.utf8.split(separator: UInt8(ascii: "\n")) {
                guard prefixes.contains(where: { line.starts(with: $0.utf8) }) else { continue }
                let parts = Substring(line).split(separator: " ")
                guard parts.count >= 2, let kibibytes = Int64(parts[1]) else { continue }
                fields[parts[0].dropLast()] = kibibytes * 1024
            }
            guard let total = fields["MemTotal"] else { return nil }
            self.fields = fields
            self.used = Self.sum(of: ["AnonPages", "Buffers", "Cached", "SwapCached"], in: fields)
            let workingSet = max(0, self.used - (fields["Inactive(file)"] ?? 0))
            self.reading = NodeUsage.Reading(available: max(0, total - workingSet), capacity: total)
        }

        private static func sum(of names: [Substring], in fields: [Substring: Int64]) -> Int64 {
            names.reduce(0) { $0 + (fields[$1] ?? 0) }
        }
    }

    let system: any SystemCalls
    let configuration: Kubelet.Configuration
    let cgroups: CgroupLayout
    /// A directory on the file system of images and writable layers; nil when the runtime does not tell.
    let imageFS: String?

    func read() -> NodeUsage {
        let nodeFS = self.configuration.rootDirectory
        var usage = NodeUsage()
        usage.readings[.memoryAvailable] = self.memory()
        usage.readings[.pidAvailable] = Self.processes()
        self.add(nodeFS, space: .nodeFSAvailable, inodes: .nodeFSInodesFree, to: &usage)
        self.add(self.imageFS ?? nodeFS, space: .imageFSAvailable, inodes: .imageFSInodesFree, to: &usage)
        return usage
    }

    /// If memory is reserved, the pods can run short in their cgroup while the node still has some. Kubernetes calls
    /// that signal `allocatableMemory.available`.
    private func memory() -> NodeUsage.Reading? {
        guard let memory = Memory.read() else { return nil }
        var reading = memory.reading
        // Kubernetes counts all but the huge pages as available, and so leaves small machines to the OOM killer.
        reading.available = max(0, reading.available - memory.unreclaimable)
        guard self.configuration.reserved["memory"] != nil,
            let group = SystemContainer.pods.group(self.configuration, layout: self.cgroups)
        else { return reading }
        let pods = CgroupUsage(group: group, layout: self.cgroups)
        guard let limit = pods.memoryLimit else { return reading }
        reading.available = min(reading.available, Int64(clamping: limit - min(limit, pods.workingSetBytes)))
        return reading
    }

    private func add(_ path: String, space: EvictionSignal, inodes: EvictionSignal, to usage: inout NodeUsage) {
        guard let disk = try? self.system.usage(ofFileSystemAt: path) else { return }
        usage.readings[space] = NodeUsage.Reading(
            available: Int64(clamping: disk.availableBytes),
            capacity: Int64(clamping: disk.capacityBytes)
        )
        // Some file systems make inodes as they need them and count none.
        guard disk.inodes > 0 else { return }
        usage.readings[inodes] = NodeUsage.Reading(
            available: Int64(clamping: disk.inodesFree),
            capacity: Int64(clamping: disk.inodes)
        )
    }

    /// Processes and threads that may still start; nil when the kernel does not tell. Blocking.
    static func processes() -> NodeUsage.Reading? {
        guard let load = Files.line("/proc/loadavg"),
            let most = Files.line("/proc/sys/kernel/pid_max").flatMap(Int64.init)
        else { return nil }
        return Self.processes(loadAverage: load, most: most)
    }

    /// Processes and threads that may still start, from the fourth word of proc_loadavg(5): `2/345`.
    static func processes(loadAverage: String, most: Int64) -> NodeUsage.Reading? {
        let words = loadAverage.split(separator: " ")
        guard words.count >= 4, let count = words[3].split(separator: "/").last.flatMap({ Int64($0) }) else {
            return nil
        }
        return NodeUsage.Reading(available: most - count, capacity: most)
    }
}

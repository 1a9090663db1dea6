internal import Glibc
internal import Linux

/// Reads the capacity and free amount of the node's memory, disks and PIDs. Blocking.
struct NodeUsageReader: Sendable {
    let system: any SystemCalls
    /// A directory on the file system of pods' volumes and logs.
    let nodeFS: String
    /// A directory on the file system of images and writable layers; nil when the runtime does not tell.
    let imageFS: String?

    func read() -> NodeUsage {
        var usage = NodeUsage()
        if let text = try? Files.read("/proc/meminfo") {
            usage.readings[.memoryAvailable] = Self.memory(String(decoding: text, as: UTF8.self))
        }
        usage.readings[.pidAvailable] = Self.processes()
        self.add(self.nodeFS, space: .nodeFSAvailable, inodes: .nodeFSInodesFree, to: &usage)
        self.add(self.imageFS ?? self.nodeFS, space: .imageFSAvailable, inodes: .imageFSInodesFree, to: &usage)
        return usage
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

    /// Returns the memory outside the working set, from proc_meminfo(5): free memory plus the inactive file cache. This
    /// equals the capacity minus the root cgroup's usage without its inactive files.
    static func memory(_ text: String) -> NodeUsage.Reading? {
        let kibibytes = Self.memoryFields(text)
        guard let total = kibibytes["MemTotal"], let free = kibibytes["MemFree"] else { return nil }
        let available = free + (kibibytes["Inactive(file)"] ?? 0)
        return NodeUsage.Reading(available: available * 1024, capacity: total * 1024)
    }

    /// Returns the memory that is not free, including caches, in bytes.
    static func usedMemory(_ text: String) -> Int64? {
        let kibibytes = Self.memoryFields(text)
        guard let total = kibibytes["MemTotal"], let free = kibibytes["MemFree"] else { return nil }
        return (total - free) * 1024
    }

    /// Returns the numbers of proc_meminfo(5) that the kubelet uses, in kibibytes.
    static func memoryFields(_ text: String) -> [Substring: Int64] {
        var kibibytes: [Substring: Int64] = [:]
        for line in text.utf8.split(separator: UInt8(ascii: "\n")) {
            guard ["Mem", "Inactive", "Anon", "Swap"].contains(where: { line.starts(with: $0.utf8) }) else { continue }
            let parts = Substring(line).split(separator: " ")
            guard parts.count >= 2 else { continue }
            kibibytes[parts[0].dropLast()] = Int64(parts[1])
        }
        return kibibytes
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

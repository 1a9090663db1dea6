internal import Glibc
internal import KubernetesAPI
internal import Linux

/// Machine info, as reported by the kernel and the distribution.
struct MachineFacts: Hashable, Sendable {
    var cpuCores: Int64 = 1
    var memoryBytes: Int64 = 0
    var swapBytes: Int64 = 0
    var pageBytes: Int64 = 4096
    /// The kernel's limit on processes and threads; 0 if it is unknown.
    var processesMax: Int64 = 0
    var machineID = ""
    var systemUUID = ""
    var bootID = ""
    var kernelVersion = ""
    var osImage = ""
    var architecture = ""
    /// True if the kubelet runs in a user namespace, as it does without root.
    var isInUserNamespace = false
    /// Memory set aside for pages of each size, in bytes, by the size as resources name it: `2Mi`.
    var hugePagesBytes: [String: Int64] = [:]

    /// Reads the facts of this machine. Blocking.
    static func read() -> MachineFacts {
        var facts = MachineFacts()
        facts.cpuCores = Int64(max(1, sysconf(Int32(_SC_NPROCESSORS_ONLN))))
        facts.memoryBytes = Int64(MachineMemory.bytes)
        facts.swapBytes = Self.swapBytes(Files.line("/proc/meminfo") ?? "")
        facts.pageBytes = Int64(getpagesize())
        facts.processesMax =
            ["pid_max", "threads-max"].compactMap { Files.line("/proc/sys/kernel/\($0)").flatMap { Int64($0) } }.min()
            ?? 0
        facts.machineID = Files.line("/etc/machine-id") ?? ""
        facts.systemUUID = Files.line("/sys/class/dmi/id/product_uuid") ?? facts.machineID
        facts.bootID = Files.line("/proc/sys/kernel/random/boot_id") ?? ""
        facts.kernelVersion = Files.line("/proc/sys/kernel/osrelease") ?? ""
        facts.osImage = Self.osImage(Files.line("/etc/os-release") ?? "")
        facts.hugePagesBytes = Self.hugePages(below: "/sys/kernel/mm/hugepages")
        facts.architecture = ProductVersion.architecture
        facts.isInUserNamespace = UserNamespace.current != nil
        return facts
    }

    /// True if cgroup v2 accounts for swap. The root group never has the file, so its children are asked too.
    static var hasSwapController: Bool {
        let root = "/sys/fs/cgroup"
        return ([""] + ((try? Files.names(in: root)) ?? [])).contains { Files.exists("\(root)/\($0)/memory.swap.max") }
    }

    /// The size of the swap space, from the text of /proc/meminfo.
    static func swapBytes(_ text: String) -> Int64 {
        let words = text.split(separator: "\n").first { $0.hasPrefix("SwapTotal:") }?.split(separator: " ") ?? []
        return (words.dropFirst().first.flatMap { Int64($0) } ?? 0) &* 1024
    }

    /// Returns the `thermal_throttle` directories that the processors have. Blocking.
    static func throttlePaths(below directory: String = "/sys/devices/system/cpu") -> [String] {
        ((try? Files.names(in: directory)) ?? []).sorted().map { "\(directory)/\($0)/thermal_throttle" }
            .filter(Files.exists)
    }

    /// Reads the huge pages from a directory like /sys/kernel/mm/hugepages. Blocking.
    static func hugePages(below directory: String) -> [String: Int64] {
        var result: [String: Int64] = [:]
        for name in (try? Files.names(in: directory)) ?? [] {
            guard name.hasPrefix("hugepages-"), name.hasSuffix("kB"),
                let kibibytes = Int64(name.dropFirst("hugepages-".count).dropLast(2)),
                let count = Files.line("\(directory)/\(name)/nr_hugepages").flatMap({
                    Int64($0.filter { !$0.isWhitespace })
                })
            else { continue }
            result[Quantity(kibibytes * 1024, format: .binarySI).description] = count * kibibytes * 1024
        }
        return result
    }

    /// The distribution's name from an os-release(5).
    static func osImage(_ text: String) -> String {
        for line in text.split(separator: "\n") where line.hasPrefix("PRETTY_NAME=") {
            return String(line.dropFirst("PRETTY_NAME=".count)).filter { $0 != "\"" }
        }
        return "Linux"
    }
}

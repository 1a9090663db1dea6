internal import Linux

/// A snapshot of the host resources held by a cluster and its pods.
struct SoakTraces: CustomStringConvertible {
    private let shims: Int
    private let mounts: Int
    private let links: Int
    private let descriptors: Int
    let anonymousBytes: Int
    private let residentBytes: Int

    init(_ cluster: BenchCluster) {
        self.shims = cluster.shims().count
        self.mounts = (try? LinuxSystemCalls().mountTable().entries(below: cluster.directory).count) ?? 0
        self.links = (try? Files.names(in: "/sys/class/net").filter { $0.hasPrefix("veth") }.count) ?? 0
        let meter = ProcessMeter.node(supervisor: cluster.pid)
        self.descriptors = meter.processes.reduce(0) { $0 + ((try? Files.names(in: "/proc/\($1)/fd").count) ?? 0) }
        let resident = meter.resident()
        self.anonymousBytes = resident.anonymousBytes
        self.residentBytes = resident.totalBytes
    }

    /// True if nothing has leaked since `before`. A few more file descriptors are tolerated, as connections come and
    /// go.
    func isNoMore(than before: SoakTraces) -> Bool {
        self.shims <= before.shims && self.mounts <= before.mounts && self.links <= before.links
            && self.descriptors <= before.descriptors + 16
    }

    var description: String {
        "\(self.shims) shims, \(self.mounts) mounts, \(self.links) links, \(self.descriptors) open files, "
            + "\(self.anonymousBytes.mebibytesText) anonymous of \(self.residentBytes.mebibytesText) resident"
    }
}

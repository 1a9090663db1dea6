internal import ArgumentParser
internal import Kubelet
internal import Linux

/// The kubelet flags for the cgroups of pods and of system daemons.
struct KubeletCgroupFlags: ParsableArguments {
    @Option(
        help: """
            Cgroup driver, unless an external runtime reports its own: cgroupfs or systemd. With the built-in runtime \
            under systemd, the default is systemd.
            """
    )
    var cgroupDriver = "cgroupfs"
    @Option(help: "Refuse to start on a machine with cgroup v1: true or false.") var failCgroupv1 = false
    @Option(help: "Parent of kubepods, the cgroup of all pods.") var cgroupRoot = ""
    @Option(help: "Give pods cgroups grouped by QoS class: true or false.") var cgroupsPerQos = true
    @Option(help: "Enforce CPU limits with CFS quota: true or false.") var cpuCfsQuota = true
    @Option(help: "On cgroup v2, kill one process for memory instead of its whole container: true or false.")
    var singleProcessOomKill = false
    @Option(help: "PID limit per pod (processes and threads); -1 for no limit.") var podMaxPids: Int64 = -1
    @Option(
        help: """
            Who is held to their part of the node: pods, system-reserved, kube-reserved, the latter two also with \
            -compressible; or none.
            """
    )
    var enforceNodeAllocatable = "pods"
    @Option(help: "Cgroup of the node's Kubernetes daemons.") var kubeReservedCgroup = ""
    @Option(help: "Cgroup of the system daemons.") var systemReservedCgroup = ""

    func apply(to configuration: inout Kubelet.Configuration) throws {
        guard let driver = CgroupDriver(rawValue: self.cgroupDriver) else {
            throw ValidationError("--cgroup-driver must be cgroupfs or systemd, not \"\(self.cgroupDriver)\"")
        }
        if self.failCgroupv1, !CgroupLayout(try LinuxSystemCalls().mountTable()).isUnified {
            throw ValidationError("--fail-cgroupv1 is true, and this machine has cgroup v1: set failCgroupV1 to false")
        }
        configuration.refusesCgroupV1 = self.failCgroupv1
        configuration.cgroupDriver = driver
        configuration.cgroupRoot = self.cgroupRoot.isEmpty ? "/" : self.cgroupRoot
        configuration.groupsPods = self.cgroupsPerQos
        configuration.enforcesCPULimits = self.cpuCfsQuota
        configuration.killsSingleProcessForMemory = self.singleProcessOomKill
        configuration.podProcessesMax = self.podMaxPids
        configuration.kubeReservedCgroup = self.kubeReservedCgroup
        configuration.systemReservedCgroup = self.systemReservedCgroup
        configuration.nodeEnforcement = try self.enforcement()
    }

    private func enforcement() throws -> Set<NodeEnforcement> {
        let words = self.enforceNodeAllocatable.split(separator: ",").map(String.init)
        if words == ["none"] || words.isEmpty { return [] }
        var result: Set<NodeEnforcement> = []
        for word in words {
            guard let enforcement = NodeEnforcement(rawValue: word) else {
                let names = NodeEnforcement.allCases.map(\.rawValue).joined(separator: ", ")
                throw ValidationError("--enforce-node-allocatable must be none, or some of \(names); not \"\(word)\"")
            }
            result.insert(enforcement)
        }
        if result.contains(.pods), !self.cgroupsPerQos {
            throw ValidationError("--enforce-node-allocatable=pods needs --cgroups-per-qos")
        }
        let others: [(String, String, NodeEnforcement, NodeEnforcement)] = [
            ("kube-reserved", self.kubeReservedCgroup, .kubeReserved, .kubeReservedCompressible),
            ("system-reserved", self.systemReservedCgroup, .systemReserved, .systemReservedCompressible),
        ]
        for (name, group, whole, compressible) in others where group.isEmpty {
            guard !result.contains(whole), !result.contains(compressible) else {
                throw ValidationError("--enforce-node-allocatable=\(name) needs --\(name)-cgroup")
            }
        }
        return result
    }
}

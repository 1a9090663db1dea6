internal import Linux

/// The move of a new container's process to its cgroup.
enum CgroupMove {
    /// With cgroup v1, the first move of a process after a pause waits for an RCU grace period. Moving this process to
    /// where it is lets that time pass while the bundle is made, and not when the OCI runtime moves the container.
    static func prepare(in cgroups: CgroupLayout) async {
        guard let mount = cgroups.controllers["pids"] else { return }
        try? await BlockingWork.run {
            let lines = (Files.line("/proc/self/cgroup") ?? "").split(separator: "\n")
            let fields = lines.map { $0.split(separator: ":", maxSplits: 2) }.first { $0.count == 3 && $0[1] == "pids" }
            guard let path = fields.map({ "\(mount)\($0[2])/cgroup.procs" }) else { return }
            // In a cgroup namespace, the path may lead to another cgroup.
            let members = (Files.line(path) ?? "").split(separator: "\n").compactMap { Int32($0) }
            if members.contains(CurrentProcess.id) { try Files.write(Array("0".utf8), to: path) }
        }
    }
}

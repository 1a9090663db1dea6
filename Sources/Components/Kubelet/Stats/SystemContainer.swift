internal import Linux

/// A cgroup that `/stats/summary` lists among the node's `systemContainers`.
enum SystemContainer: String, CaseIterable {
    /// The cgroup of the kubelet's process, with whatever else runs in it.
    case kubelet
    /// The cgroup of all pods.
    case pods

    /// Returns the cgroup's path; nil if there is none. Blocking.
    func group(_ configuration: Kubelet.Configuration, layout: CgroupLayout) -> String? {
        switch self {
        case .pods:
            return configuration.groupsPods ? CgroupName.pods(configuration).path(configuration.cgroupDriver) : nil
        case .kubelet:
            // Each line has a number, the controllers and the path (cgroups(7)). Cgroup v2 names no controllers.
            let mark = layout.isUnified ? "::" : ":memory:"
            let lines = (Files.line("/proc/self/cgroup") ?? "").split(separator: "\n")
            return lines.compactMap { line in line.firstRange(of: mark).map { String(line[$0.upperBound...]) } }.first
        }
    }
}

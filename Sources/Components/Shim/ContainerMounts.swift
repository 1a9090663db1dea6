internal import Linux

/// A container's mount namespace, by which its processes are found on a node that has no cgroups.
struct ContainerMounts {
    /// While this is open, no other namespace can get the same number.
    private let namespace: Descriptor

    /// Returns nil if the process is gone, or has no mount namespace of its own.
    init?(ofProcess pid: Int32) {
        guard let namespace = try? Descriptor(path: "/proc/\(pid)/ns/mnt", .readOnly) else { return nil }
        self.namespace = namespace
        if self.has(process: "self") { return nil }
    }

    private func has(process: String) -> Bool {
        guard let theirs = Files.identity(of: "/proc/\(process)/ns/mnt") else { return false }
        return theirs.inode == Files.identity(of: self.namespace)?.inode
    }

    /// Kills the container's processes, and those that they start meanwhile.
    func killProcesses() {
        var killed: Set<Int32> = []
        for _ in 0..<100 {
            let all = ((try? Files.names(in: "/proc")) ?? []).compactMap { Int32($0) }
            let found = all.filter { !killed.contains($0) && self.has(process: "\($0)") }
            guard !found.isEmpty else { return }
            for pid in found { try? LinuxSystemCalls().kill(pid: pid, signal: Signal.kill) }
            killed.formUnion(found)
        }
    }
}

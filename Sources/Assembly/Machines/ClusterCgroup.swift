internal import Core
internal import Linux
internal import Supervision

/// The cgroup that is the root of all others for a named cluster of root's. Its calls need a process with one thread.
package struct ClusterCgroup {
    private let name: String

    /// Refers to the cgroup of the cluster in a directory. It need not exist.
    package init(ofDirectory directory: String) {
        let parent = Files.parent(directory)
        let hash = String(FNV1a.hash32((Files.realPath(parent) ?? parent).utf8), radix: 36)
        self.name = "martlet-cluster-\(directory.parts("/").last ?? "")-\(hash)"
    }

    /// Returns its directory in each of the machine's hierarchies.
    package func directories() throws -> [String] { try Self.layout().directories(self.name) }

    /// Hands its controllers on, as cgroup v2 requires, unless that has been done. The namespaces must have been made.
    package func delegate() throws {
        guard try Self.layout().isUnified, let directory = try self.directories().first,
            Files.line(directory + "/cgroup.subtree_control")?.nonEmpty == nil
        else { return }
        try ControlGroups.delegate(directory)
    }

    /// Makes it, in the place of one from an earlier start.
    package func make() throws {
        try self.remove()
        try ControlGroups.delegateNamespaceRoot()
        for directory in try self.directories() {
            let parent = Files.parent(directory)
            try Files.makeDirectories(directory)
            // A controller that cannot be handed on is reported by the node.
            for controller in (Files.line(parent + "/cgroup.controllers") ?? "").parts(" ") {
                try? Files.write(Array("+\(controller)".utf8), to: parent + "/cgroup.subtree_control")
            }
            // A cpuset of cgroup v1 takes no process before it has these.
            for file in ["cpuset.cpus", "cpuset.mems"] {
                guard let value = Files.line("\(parent)/\(file)") else { continue }
                try Files.write(Array(value.utf8), to: "\(directory)/\(file)")
            }
        }
    }

    /// Moves this process into it, or into the child that has its processes once it is delegated.
    package func enter() throws {
        for directory in try self.directories() {
            let group = Files.exists(directory + "/init") ? directory + "/init" : directory
            try Files.write(Array("0".utf8), to: group + "/cgroup.procs")
        }
    }

    /// Removes it, with the commands that still wait for the cluster's namespaces, which must have ended.
    package func remove() throws {
        guard try self.directories().contains(where: Files.exists) else { return }
        for group in [self.name, self.name + "/init"] { try ControlGroups.killProcesses(in: group) }
        try ForkedProcess.run { [name] in try await ControlGroups.remove(name) }
    }

    private static func layout() throws -> CgroupLayout {
        // The machine may have other mounts of its hierarchies, such as those of containers.
        let table = try LinuxSystemCalls().mountTable()
        return CgroupLayout(MountTable(entries: table.entries.filter { $0.target.hasPrefix(ControlGroups.root) }))
    }
}

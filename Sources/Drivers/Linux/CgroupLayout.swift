/// The mount layout of the host's cgroups.
package struct CgroupLayout: Hashable, Sendable {
    /// The cgroup versions that hold the controllers.
    package enum Mode: String, Sendable {
        /// Version 1 only.
        case legacy
        /// Controllers in version 1, and a version 2 tree beside them.
        case hybrid
        /// Version 2 only.
        case unified
    }

    package var mode: Mode
    /// The version 2 tree.
    package var unified: String?
    /// Version 1: the mount point of each controller (and of named hierarchies, as `name=systemd`).
    package var controllers: [String: String]

    package init(mode: Mode, unified: String?, controllers: [String: String]) {
        self.mode = mode
        self.unified = unified
        self.controllers = controllers
    }

    /// Derives the layout from the mount table. A host without cgroup mounts is `legacy` with no controllers.
    package init(_ mounts: MountTable) {
        let known: Set<String> = [
            "cpu", "cpuacct", "cpuset", "memory", "pids", "blkio", "devices", "freezer", "hugetlb", "net_cls",
            "net_prio", "perf_event", "rdma", "misc",
        ]
        var unified: String?
        var controllers: [String: String] = [:]
        // A node without root that has no delegated cgroup can only look at them.
        let entries = mounts.entries.filter { UserNamespace.current == nil || !$0.options.contains("ro") }
        for entry in entries where entry.type == "cgroup2" { unified = unified ?? entry.target }
        for entry in entries where entry.type == "cgroup" {
            for option in entry.superOptions where known.contains(option) || option.hasPrefix("name=") {
                controllers[option] = controllers[option] ?? entry.target
            }
        }
        let mode: Mode =
            unified == nil ? .legacy : controllers.keys.contains(where: known.contains) ? .hybrid : .unified
        self.init(mode: mode, unified: unified, controllers: controllers)
    }

    /// Returns the layout that this process sees. Throws `SyscallError` if the mount table cannot be read.
    package static func current() throws -> CgroupLayout { CgroupLayout(try LinuxSystemCalls().mountTable()) }

    /// True if the controllers are in the unified (cgroup v2) hierarchy.
    package var isUnified: Bool { self.mode == .unified }

    /// True if there is no hierarchy that this process could use.
    package var isEmpty: Bool { self.unified == nil && self.controllers.isEmpty }

    /// True if the controller is available.
    package func has(controller: String) -> Bool {
        guard self.isUnified, let unified = self.unified else { return self.controllers[controller] != nil }
        return (Files.line(unified + "/cgroup.controllers") ?? "").split(separator: " ").contains { $0 == controller }
    }

    /// The directory of a group for a controller.
    package func directory(_ group: String, controller: String) -> String? {
        let mount = self.isUnified ? self.unified : self.controllers[controller]
        return mount.map { $0 + (group.hasPrefix("/") ? group : "/" + group) }
    }

    /// The path of one of a group's files, whose name begins with its controller's: `memory.stat`.
    package func path(_ file: String, of group: String) -> String? {
        let controller = String(decoding: file.utf8.prefix { $0 != UInt8(ascii: ".") }, as: UTF8.self)
        return self.directory(group, controller: controller).map { $0 + "/" + file }
    }

    /// The directories of a group in every tree, without repetition.
    package func directories(_ group: String) -> [String] {
        let mounts = Set(self.controllers.values).union(self.unified.map { [$0] } ?? [])
        return mounts.sorted().map { $0 + (group.hasPrefix("/") ? group : "/" + group) }
    }
}

internal import Core
internal import Glibc
internal import Linux
internal import Reporting
internal import Systemd

/// Prepares and removes the cgroups that a node has beside those of its pods.
package enum ControlGroups {
    /// The mount point of the cgroups.
    package static let root = "/sys/fs/cgroup"
    /// Timeout for exiting processes to leave a cgroup and all those below it.
    private static let emptyingTime = Duration.seconds(5)

    /// Lets the root of a container's cgroup namespace have pods below it. It does nothing on a machine, whose real
    /// root has no `cgroup.type`, or where systemd has done it.
    package static func delegateNamespaceRoot() throws {
        guard access("\(Self.root)/cgroup.type", F_OK) == 0, access(Self.root, W_OK) == 0, UnitManager.system == nil
        else { return }
        try Self.delegate(Self.root)
    }

    /// Moves the processes of a cgroup v2 directory into its child `init`, and passes its controllers on, which the
    /// kernel allows only for a cgroup without processes (cgroups(7)).
    package static func delegate(_ directory: String) throws {
        try Files.makeDirectories("\(directory)/init")
        let controllers = (Files.line("\(directory)/cgroup.controllers") ?? "").split(separator: " ")
        let change = Array(controllers.map { "+\($0) " }.joined().utf8)
        // A process may end meanwhile, or start another one.
        for _ in 0..<100 {
            for pid in (Files.line("\(directory)/cgroup.procs") ?? "").split(separator: "\n") where pid != "0" {
                try? Files.write(Array(pid.utf8), to: "\(directory)/init/cgroup.procs")
            }
            if (try? Files.write(change, to: "\(directory)/cgroup.subtree_control")) != nil { return }
        }
        let remedy = "give the container a cgroup and a cgroup namespace of its own, as --cgroupns=private does"
        throw BootstrapError(.notPermitted, "\(directory) has processes of others, and so can have no pods: \(remedy)")
    }

    /// Removes the group, with the groups below it, from every hierarchy.
    package static func remove(_ name: String) async throws {
        for directory in Self.directories(of: name) { try await Self.removeTree(directory) }
    }

    /// Removes the slice that stands for the group with the systemd cgroup driver, and the slices below it.
    package static func removeSlice(_ name: String) async throws {
        guard let manager = UnitManager.system else { return }
        let slice = name.replacing("-", with: "_") + ".slice"
        try await manager.stop(slice)
        try await Self.remove(slice)
    }

    /// Kills the processes that are directly in the cgroup, other than this one.
    package static func killProcesses(in name: String) throws {
        let lines = Self.directories(of: name).flatMap {
            Files.line("\($0)/cgroup.procs")?.split(separator: "\n") ?? []
        }
        // A process of another PID namespace is listed as 0.
        for pid in Set(lines.compactMap { Int32($0) }) where pid > 0 && pid != getpid() {
            try ProcessHandle(pid: pid)?.signal(SIGKILL)
        }
    }

    private static func directories(of name: String) -> [String] {
        // With cgroup v2, the root's entries are no hierarchies, but cgroups such as those of named clusters.
        guard !Files.exists("\(Self.root)/cgroup.controllers") else { return ["\(Self.root)/\(name)"] }
        return ((try? Files.names(in: Self.root)) ?? []).map { "\(Self.root)/\($0)/\(name)" }
    }

    /// Returns a cgroup and its descendants, innermost first. The kernel removes a cgroup's files along with it.
    private static func groups(from directory: String) -> [String] {
        let paths = ((try? Files.subdirectories(of: directory)) ?? []).map { "\(directory)/\($0)" }
        return paths.flatMap(Self.groups) + [directory]
    }

    private static func removeTree(_ directory: String) async throws {
        guard access(directory, F_OK) == 0 else { return }
        let clock = SystemWallClock()
        let deadline = clock.steady() + Self.emptyingTime
        for group in Self.groups(from: directory) {
            var failure: Int32 = 0
            try await becomesTrue(within: deadline - clock.steady(), every: .milliseconds(20)) {
                failure = rmdir(group) == 0 ? 0 : errno
                return failure != EBUSY
            }
            // A cluster without root may see the cgroups of the machine's own cluster, read-only and of the same name.
            guard failure != 0, failure != ENOENT, failure != EROFS else { continue }
            throw BootstrapError(.file, "remove \(group): \(ErrorNumber.text(failure))")
        }
    }
}

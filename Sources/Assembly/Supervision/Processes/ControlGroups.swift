internal import Core
internal import Glibc
internal import Linux
internal import Systemd

/// Removes cgroups from all of the machine's cgroup hierarchies.
package enum ControlGroups {
    private static let root = "/sys/fs/cgroup"
    /// Timeout for exiting processes to leave a cgroup and all those below it.
    private static let emptyingTime = Duration.seconds(5)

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
        ["\(Self.root)/\(name)"] + ((try? Files.names(in: Self.root)) ?? []).map { "\(Self.root)/\($0)/\(name)" }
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
            guard failure != 0, failure != ENOENT else { continue }
            throw BootstrapError(.file, "remove \(group): \(ErrorNumber.text(failure))")
        }
    }
}

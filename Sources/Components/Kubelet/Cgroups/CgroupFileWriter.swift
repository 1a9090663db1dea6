internal import Core
internal import Glibc
internal import Linux

/// Writes cgroups directly in the mounted cgroup file systems: v1, v2 or both.
struct CgroupFileWriter: CgroupWriter {
    /// The attempt limit and retry interval for removing a cgroup whose processes are still exiting.
    private static let removalsMax = 50
    private static let removalInterval = Duration.milliseconds(20)

    let layout: CgroupLayout
    var driver = CgroupDriver.cgroupfs
    let system: any SystemCalls
    let clock: any WallClock

    func exists(_ group: CgroupName) async -> Bool {
        (try? await FileThreads.run { self.isMade(group) }) ?? false
    }

    func set(_ settings: CgroupSettings, of group: CgroupName) async throws {
        try await FileThreads.run {
            try self.make(group)
            let path = group.path(self.driver)
            let files = settings.files(isUnified: self.layout.isUnified)
            if self.driver == .systemd, self.layout.isUnified {
                // systemd has made the directories, and enables no controller that it does not know, such as hugetlb.
                for depth in group.words.indices {
                    self.passOn(CgroupName(Array(group.words[..<depth])), only: Set(files.map(\.controller)))
                }
            }
            for file in files where self.layout.has(controller: file.controller) {
                guard let directory = self.layout.directory(path, controller: file.controller) else { continue }
                do throws(SyscallError) {
                    try Self.write(file.value, to: "\(directory)/\(file.name)")
                } catch {
                    guard file.isOptional, error.isNotFound else { throw error }
                }
            }
        }
    }

    func memoryUsage(of group: CgroupName) async -> Int64? {
        let file = self.layout.isUnified ? "memory.current" : "memory.usage_in_bytes"
        guard let path = self.layout.path(file, of: group.path(self.driver)) else { return nil }
        return try? await FileThreads.run { Files.line(path).flatMap { Int64($0) } }
    }

    func remove(_ group: CgroupName) async throws {
        precondition(!group.words.isEmpty, "the root cgroup is never removed")
        for _ in 1..<Self.removalsMax {
            do {
                return try await FileThreads.run { try self.removeOnce(group) }
            } catch let error as SyscallError where error.errno == EBUSY {
                try await self.clock.sleep(for: Self.removalInterval)
            }
        }
        try await FileThreads.run { try self.removeOnce(group) }
    }

    func directories(in group: CgroupName) async -> Set<String> {
        let paths = self.layout.directories(group.path(self.driver))
        let names = try? await FileThreads.run {
            paths.flatMap { (try? Files.subdirectories(of: $0)) ?? [] }
        }
        return Set(names ?? [])
    }

    // MARK: Making

    private func isMade(_ group: CgroupName) -> Bool {
        self.layout.directories(group.path(self.driver)).allSatisfy(Files.exists)
    }

    private func make(_ group: CgroupName) throws(SyscallError) {
        guard let parent = group.parent, !self.isMade(group) else { return }
        try self.make(parent)
        if self.layout.isUnified { self.passOn(parent) }
        for directory in self.layout.directories(group.path(self.driver)) { try Files.makeDirectories(directory) }
        if !self.layout.isUnified { try self.fillProcessors(group) }
    }

    /// Enables a v2 cgroup's controllers for its children. A controller that cannot be enabled does not block the
    /// others; the failure shows when one of its files is written.
    private func passOn(_ group: CgroupName, only wanted: Set<String>? = nil) {
        guard let directory = self.layout.directory(group.path(self.driver), controller: "") else { return }
        let passed = Self.words("\(directory)/cgroup.subtree_control")
        let available = Self.words("\(directory)/cgroup.controllers")
        for controller in available.intersection(wanted ?? available).subtracting(passed).sorted() {
            try? Self.write("+\(controller)", to: "\(directory)/cgroup.subtree_control")
        }
    }

    /// Copies the parent's CPUs and memory nodes into a new v1 cpuset cgroup, which accepts no process without them.
    private func fillProcessors(_ group: CgroupName) throws(SyscallError) {
        guard let directory = self.layout.directory(group.path(self.driver), controller: "cpuset") else { return }
        for name in ["cpuset.cpus", "cpuset.mems"] where Files.line("\(directory)/\(name)")?.isEmpty ?? true {
            guard let value = Files.line("\(Files.parent(directory))/\(name)") else { continue }
            try Self.write(value, to: "\(directory)/\(name)")
        }
    }

    private static func words(_ path: String) -> Set<String> {
        Set((Files.line(path) ?? "").split(separator: " ").map(String.init))
    }

    /// Writes to one of the kernel's cgroup files. It never creates the file.
    private static func write(_ value: String, to path: String) throws(SyscallError) {
        do throws(SyscallError) {
            try Descriptor(path: path, .writeOnly).writeAll(Array(value.utf8))
        } catch {
            throw SyscallError(call: error.call, object: path, errno: error.errno)
        }
    }

    // MARK: Removing

    private func removeOnce(_ group: CgroupName) throws {
        // Usually they are empty, and need no search for processes.
        let directories = self.layout.directories(group.path(self.driver)).filter { rmdir($0) != 0 }
        for pid in Set(directories.flatMap(Self.processes)).sorted() {
            try self.system.kill(pid: pid, signal: Signal.kill)
        }
        for directory in directories { try self.system.removeCgroup(directory) }
    }

    /// Returns the PIDs in a cgroup and its descendants, without those that this process cannot see (listed as 0).
    private static func processes(in directory: String) -> [Int32] {
        let own = (Files.line("\(directory)/cgroup.procs") ?? "").split(separator: "\n").compactMap { Int32($0) }
        let below = ((try? Files.subdirectories(of: directory)) ?? []).map { "\(directory)/\($0)" }
        return own.filter { $0 > 0 } + below.flatMap(Self.processes)
    }
}

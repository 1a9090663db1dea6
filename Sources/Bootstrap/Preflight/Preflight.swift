internal import Core
internal import Glibc
internal import KubernetesAPI
internal import Linux
internal import Proxy
internal import Runtime

/// Looks, before anything starts, at all that a cluster needs of its machine, and names what is missing.
struct Preflight {
    private static let closingTime = Duration.seconds(1)

    let options: ClusterOptions

    /// Refuses what cannot work before anything is written, and takes the cluster's directories.
    func checkAndClaim() async throws {
        try await self.check()
        if !self.options.isWorker { try AdministratorFile(path: self.options.kubeconfigPath).checkIsReplaceable() }
        for directory in OwnedDirectory.all(self.options) { try directory.claim(flags: self.options.flags) }
    }

    /// Throws one error for all that is missing.
    func check() async throws {
        let layout = ClusterLayout(self.options)
        let mounts = try LinuxSystemCalls().mountTable()
        var problems = layout.runtimeConfiguration.missingPrograms(CgroupLayout(mounts))
        problems += NameRules.dnsSubdomain(self.options.nodeName).map { "--node-name \(self.options.nodeName): \($0)" }
        problems += await Self.filterProblems()
        problems += Self.kernelProblems(mounts)
        problems += try await self.portProblems()
        if !self.options.isWorker, let problem = try StoreRoom(path: layout.store).problem() {
            problems.append(problem)
        }
        guard !problems.isEmpty else { return }
        let lines = problems.map { "\n  - \($0)" }.joined()
        throw BootstrapError(.notReady, "preflight checks failed, nothing was started:\(lines)")
    }

    private static func filterProblems() async -> [String] {
        do {
            _ = try await NftClient().tables()
            return []
        } catch {
            return ["services need nftables: \(error)"]
        }
    }

    /// Ports of a cluster that was killed a moment ago may still be about to close.
    private func portProblems() async throws -> [String] {
        let plan = PortPlan(self.options)
        let clock = SystemWallClock()
        let deadline = clock.steady() + Self.closingTime
        while true {
            let problems = plan.problems(PortCheck.problem)
            if problems.isEmpty || clock.steady() > deadline { return problems }
            try await clock.sleep(for: .milliseconds(50))
        }
    }

    private static func kernelProblems(_ mounts: MountTable) -> [String] {
        var problems = KernelSettings.fixed()
        if !mounts.entries.contains(where: { $0.type == "cgroup" || $0.type == "cgroup2" }) {
            problems.append("no cgroups are mounted at /sys/fs/cgroup")
        }
        if !CurrentProcess.mayMount {
            problems.append("mounting is not permitted: a cluster in a container needs a privileged container")
        } else if !Self.hasOverlays {
            problems.append("the kernel has no overlayfs, which container root filesystems need")
        }
        return problems
    }

    /// True if the kernel has overlayfs or can load it; a test mount then fails with EINVAL for lack of layers.
    private static var hasOverlays: Bool {
        if Files.line("/proc/filesystems")?.split(separator: "\n").contains("nodev\toverlay") == true { return true }
        do throws(SyscallError) {
            try LinuxSystemCalls().mount(Mount(source: "overlay", target: "/", type: "overlay"))
            return true
        } catch {
            return error.errno != ENODEV
        }
    }
}

extension Preflight {
    /// The room that a new store needs on its disk.
    struct StoreRoom: Sendable {
        /// Two segments of the store's log, and something for all else.
        private static let bytesMin: UInt64 = 64 << 20

        /// The store's directory.
        let path: String

        /// The disk space problem; nil when there is room. An existing store needs no free space to start, or waits for
        /// it.
        func problem() throws -> String? {
            guard !Files.exists("\(self.path)/identity") else { return nil }
            var place = self.path
            // It may still have to be made.
            while !Files.exists(place), place != "/" { place = Files.parent(place) }
            let free = try LinuxSystemCalls().usage(ofFileSystemAt: place).availableBytes
            guard free < Self.bytesMin else { return nil }
            return "the disk of \(self.path) is full: \(free >> 20) MiB are free, and \(Self.bytesMin >> 20) are needed"
        }
    }
}

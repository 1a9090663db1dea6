internal import Core
internal import Glibc
internal import Linux
internal import Machines
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision

/// The first process of a container whose command is `martlet up`.
///
/// Its end kills all pods, so it stops them in good order when it gets SIGTERM. It outlives a node that a command has
/// stopped, so that `martlet restore` works in a container as on a machine.
package enum ContainerInit {
    /// The programs that `--init` puts before a container's command, and that end with it.
    private static let wrappers = ["docker-init", "podman-init", "catatonit", "tini", "dumb-init"]

    /// True if the container ends when this process does.
    package static var isNeeded: Bool {
        getpid() == 1 || getppid() == 1 && Self.wrappers.contains(Files.line("/proc/1/comm") ?? "")
    }

    /// Runs the node in a child, until the container is to end. The process must have a single thread.
    /// - Throws: `ExitStatus` with the container's exit status.
    package static func run(
        _ options: ClusterOptions,
        node: () throws -> Void,
        shutDown: @escaping @Sendable () async throws -> Void
    ) throws -> Never {
        // Without privileges, the preflight checks say what is missing.
        if CurrentProcess.mayMount { try Self.prepare(options) }
        let reaper = try Reaper(signals: [Signal.terminate, Signal.interrupt, Signal.child])
        let supervisor = try ForkedProcess.start {
            // Ctrl-C must reach only this process, since the kubelet is needed for the shutdown.
            CurrentProcess.leaveSession()
            try node()
        }
        let pidFile = ClusterLayout(options).pidFile
        var stopper: Int32?
        var status: Int32 = 0
        while true {
            let (signals, exits) = try reaper.waitForEvents()
            // A command may have started another supervisor, which this process has adopted.
            let latest = Files.line(pidFile).flatMap { Int32($0) }
            for exit in exits where [supervisor, latest, stopper].contains(exit.pid) {
                if exit.pid == stopper { throw ExitStatus(max(status, exit.status)) }
                if stopper == nil { status = exit.status }
            }
            guard stopper == nil, !signals.isEmpty || status != 0 else { continue }
            // A node that was refused before its start has nothing to stop.
            guard Files.exists(pidFile) else { throw ExitStatus(status) }
            stopper = try ForkedProcess.start { AsyncMain.run(shutDown) }
        }
    }

    /// Does what the init system of a machine would have done.
    private static func prepare(_ options: ClusterOptions) throws {
        let system = LinuxSystemCalls()
        let mounts = try system.mountTable()
        // With cgroup v1, Docker mounts the container's own cgroups, but /proc would name them by the host's paths.
        let hasHostPaths = mounts.entries.contains { $0.type == "cgroup" && $0.root != "/" }
        // Two clusters in the host's cgroup v2 tree would each remove the other's pods.
        let seesHostCgroups = Self.seesHostCgroups
        if hasHostPaths || seesHostCgroups { try CurrentProcess.unshare(.cgroups) }
        if seesHostCgroups {
            // The kernel mounts cgroup2 only once at a path. The unmount must not reach the host.
            try system.mount(Mount(source: "", target: "/sys", flags: [.recursive, .private]))
            try system.unmount(ControlGroups.root)
            try system.mount(Mount(source: "cgroup2", target: ControlGroups.root, type: "cgroup2"))
        }
        try system.mount(Mount(source: "", target: "/", flags: [.recursive, .shared]))
        // The state of the last run must not outlive it.
        if mounts.holder(of: options.stateDirectory)?.type != "tmpfs" {
            try Files.makeDirectories(options.stateDirectory)
            try system.mount(Mount(source: "tmpfs", target: options.stateDirectory, type: "tmpfs", data: "mode=711"))
        }
    }

    /// True with cgroup v2 if the container has a cgroup, but no namespace for it, as with `--cgroupns=host`. Only the
    /// real root has no `cgroup.type`.
    private static var seesHostCgroups: Bool {
        let root = ControlGroups.root
        let own = (Files.line("/proc/self/cgroup") ?? "").split(separator: "\n")
        return Files.exists("\(root)/cgroup.controllers") && !Files.exists("\(root)/cgroup.type")
            && !own.contains("0::/")
    }
}

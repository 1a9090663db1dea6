internal import Core
internal import Linux
internal import Systemd

/// The systemd scopes of a sandbox: one for its shim, and with the systemd cgroup driver one for all its containers.
///
/// The containers' scope is delegated, so the OCI runtime makes their cgroups in it without asking systemd. Both scopes
/// are made while the pod's network is, and therefore add nothing to the time that a pod takes to start.
struct SandboxScopes: Sendable {
    /// The time between SIGTERM and SIGKILL in a shutdown that the kubelet could not delay.
    private static let stopTimeoutMicroseconds: UInt64 = 5_000_000

    let manager: UnitManager
    let cgroups: CgroupLayout

    /// Returns the scopes of this machine; nil if it has no systemd.
    init?(_ context: RuntimeContext) {
        guard let manager = context.units else { return nil }
        self.manager = manager
        self.cgroups = context.host.cgroups
    }

    /// Returns the cgroup of a sandbox's containers; nil unless the sandbox is in a slice.
    static func cgroup(of sandbox: SandboxRecord) -> String? {
        sandbox.slice.map { UnitManager.cgroup(ofSlice: $0) + "/" + Self.podUnit(sandbox.id) }
    }

    private static func podUnit(_ id: String) -> String { "martlet-pod-\(id).scope" }
    private static func shimUnit(_ id: String) -> String { "martlet-shim-\(id).scope" }

    /// Moves a shim out of the cgroup of the runtime's service, which it outlives. The scope ends with the shim.
    /// Does nothing if the shim is in its scope, or is gone.
    func adopt(shim pid: Int32, of sandbox: SandboxRecord) async throws {
        guard Files.line("/proc/\(pid)/cgroup")?.contains(Self.shimUnit(sandbox.id)) == false else { return }
        var properties = Self.properties(pid: pid, "Shim of pod \(Self.name(sandbox))")
        // When systemd stops it, the containers have ended and nobody is left to ask it for anything.
        properties["KillSignal"] = .int32(Signal.kill)
        try await self.manager.startTransient(Self.shimUnit(sandbox.id), properties)
    }

    /// Makes the scope of a sandbox's containers, if the sandbox is in a slice.
    func make(for sandbox: SandboxRecord) async throws {
        guard let slice = sandbox.slice, let group = Self.cgroup(of: sandbox) else { return }
        let anchor = try await BlockingWork.run { try Self.startAnchor() }
        do {
            var properties = Self.properties(pid: anchor, "Containers of pod \(Self.name(sandbox))")
            properties["Slice"] = .string(slice)
            // Units stop in the reverse order: the containers have their logs, disks and network to the end.
            properties["After"] = .strings(
                [Self.shimUnit(sandbox.id), "local-fs.target", "remote-fs.target", "network.target"]
            )
            try await self.manager.startTransient(Self.podUnit(sandbox.id), properties)
            guard self.cgroups.isUnified, let leaf = self.cgroups.directory(group + "/anchor", controller: "") else {
                return
            }
            // A cgroup that has processes of its own cannot pass controllers on to its children.
            try await BlockingWork.run {
                try Files.makeDirectories(leaf)
                try Files.write(Array("\(anchor)".utf8), to: leaf + "/cgroup.procs")
            }
        } catch {
            try? LinuxSystemCalls().kill(pid: anchor, signal: Signal.kill)
            throw error
        }
    }

    /// Ends the scope of a sandbox's containers, if there is one.
    func release(_ sandbox: SandboxRecord) async throws {
        if sandbox.slice != nil { try await self.manager.stop(Self.podUnit(sandbox.id)) }
    }

    /// Starts the process that keeps a scope alive while no container runs, as systemd ends an empty one. Blocks.
    private static func startAnchor() throws -> Int32 {
        // It has the OOM score of Kubernetes' pause container.
        let script = "echo -998 > /proc/self/oom_score_adj; sleep infinity < /dev/null > /dev/null 2>&1 & echo $!"
        let shell = Child(
            path: Program.shell,
            arguments: ["-c", script],
            environment: Program.searchEnvironment,
            directory: "/",
            newSession: true
        )
        let output = try ShimCommand.run(shell, failure: "sleep did not start")
        guard let pid = Int32(String(decoding: output.dropLast(), as: UTF8.self)), pid > 1 else {
            throw RuntimeError(.internal, "sleep did not start")
        }
        return pid
    }

    private static func name(_ sandbox: SandboxRecord) -> String {
        "\(sandbox.config.metadata.namespace)/\(sandbox.config.metadata.name)"
    }

    private static func properties(pid: Int32, _ description: String) -> UnitManager.Properties {
        [
            "Description": .string(description),
            "PIDs": .array(of: "u", [.uint32(UInt32(clamping: pid))]),
            // This also keeps systemd from stopping the whole scope when the OOM killer takes one process.
            "Delegate": .bool(true),
            "TasksMax": .uint64(.max),
            "CollectMode": .string("inactive-or-failed"),
            "TimeoutStopUSec": .uint64(Self.stopTimeoutMicroseconds),
            // The kubelet stops first, or it would restart what systemd ends.
            "Before": .strings(["martlet.service"]),
        ]
    }
}

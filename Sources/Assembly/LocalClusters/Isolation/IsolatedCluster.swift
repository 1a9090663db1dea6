internal import ClusterPKI
internal import Core
internal import Glibc
internal import Lifecycle
internal import Linux
internal import Machines
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings
internal import StateFiles
internal import Supervision
internal import Systemd

/// A cluster in namespaces of its own: a named one, or that of an ordinary user, who is root in them. Its commands
/// enter them, so that they work as on a machine of their own.
package struct IsolatedCluster {
    /// The effect of a command on a cluster's life.
    package enum Purpose {
        case create, restore, use, stop, remove
    }

    /// The variable that asks for such a cluster where it is more likely that `sudo` was forgotten.
    private static let variable = "MARTLET_ROOTLESS"
    private static let dataDirectories = NodeStateFile<[String]>(
        shared: ClusterLayout.privateNetworkDirectory + "/data-directories",
        .list()
    )

    private let files: IsolatedFiles
    private let purpose: Purpose
    private let isNew: Bool

    /// Refers to a named cluster.
    package init(_ cluster: NamedCluster, for purpose: Purpose) throws {
        guard purpose != .remove else {
            throw BootstrapError(.badOption, "to remove a named cluster, run `martlet cluster delete \(cluster.name)`")
        }
        self.files = cluster.files
        self.purpose = purpose
        self.isNew = false
    }

    /// Returns the calling user's cluster; nil for root, and if the user has none and the command makes none.
    /// - Throws: `BootstrapError` if it is more likely that `sudo` was forgotten, or if the kernel does not suffice.
    package init?(for purpose: Purpose) throws {
        Self.noteNeedlessSudo()
        guard getuid() != 0, let files = IsolatedFiles() else { return nil }
        self.files = files
        self.purpose = purpose
        self.isNew = !Files.exists(files.lock)
        guard self.isNew else { return }
        guard purpose == .create || purpose == .restore else { return nil }
        guard CurrentProcess.environment(Self.variable) != "1" else { return }
        if purpose == .restore {
            try HostRequirements.check(otherwise: "set \(Self.variable)=1 to restore it as a cluster of your own")
        }
        guard Self.machineHasCluster else { return }
        let other = "To make a second cluster that needs none, set \(Self.variable)=1"
        throw BootstrapError(.notPermitted, "this machine's cluster needs root: try sudo. \(other)")
    }

    static var machineHasCluster: Bool {
        let usual = NodeSettings.defaults
        let signs = [ClusterLayout.pki(in: usual.dataDirectory), usual.stateDirectory, SettingsFile.defaultPath]
        return signs.contains(where: Files.exists)
    }

    /// A sentence for a command without `--cluster`, if all of the user's clusters have names; otherwise nil.
    package static var missingChoice: String? {
        let hasRootless = IsolatedFiles().map { Files.exists($0.lock) } ?? false
        guard let names = try? ClusterHome().all().map(\.name), !names.isEmpty, !PrivateNetwork.isInUse, !hasRootless,
            !Self.machineHasCluster
        else { return nil }
        return "no named cluster was chosen: add --cluster with one of \(names.abridged)"
    }

    /// Prints a note if `sudo` keeps this command from the only cluster that its caller has.
    private static func noteNeedlessSudo() {
        guard getuid() == 0, !Self.machineHasCluster, let sudoer = UserKubeconfig.sudoer,
            Files.exists(IsolatedFiles(home: sudoer.home).lock)
        else { return }
        Console(standardError: true).note("you have a cluster without root. For that one, leave out sudo.")
    }

    /// - Throws: `BootstrapError` if a file at this path would be hidden from the user, and end with the cluster.
    package static func checkLasts(_ path: String) throws {
        let remedy = "choose a place in your home directory"
        // An upgrade keeps its backup in the data directory.
        if NamedClusterRecord.current != nil, !path.hasPrefix(NodeSettings.defaults.dataDirectory + "/"),
            let holder = try LinuxSystemCalls().mountTable().holder(of: Files.nearestExisting(Files.absolute(path)))?
                .target,
            IsolatedFiles.kept.contains(holder)
        {
            throw BootstrapError(.file, "this cluster has its own \(holder), which is deleted with it: \(remedy)")
        }
        let device = Files.identity(of: Files.nearestExisting(path))?.device
        guard PrivateNetwork.isInUse, device == Files.identity(of: "/run")?.device else { return }
        throw BootstrapError(.file, "\(path) would be lost when this cluster stops: \(remedy)")
    }

    /// Records a node's data directory, if it runs without root. Commands enter the namespaces until all are reset.
    package static func remember(dataDirectory: String) throws {
        guard PrivateNetwork.isInUse else { return }
        // Nodes that start at the same time share the list, and may even have the same PID in their own namespaces.
        try Descriptor(path: ClusterLayout.privateNetworkDirectory, [.readOnly, .directory]).whileLocked {
            try Self.dataDirectories.check(so: "the other nodes in these namespaces are not known")
            try Self.dataDirectories.write((Self.dataDirectories.readOrEmpty() + [dataDirectory]).distinct)
        }
    }

    /// Returns in a child process inside the namespaces, which are made if necessary. This process, which must have a
    /// single thread, waits for the child and exits with its status.
    package func enter() throws {
        let directory = CurrentProcess.directory ?? "/"
        let hasRoot = getuid() == 0
        let lock = try self.files.takeLock()
        let first: ProcessHandle
        do {
            first = try self.join(holding: lock)
        } catch {
            if self.isNew { try? self.removeFiles() }
            throw error
        }
        guard chdir(directory) == 0 else {
            try self.endIfIdle(first, hasFailed: true)
            throw BootstrapError(.file, "this cluster cannot see \(directory): change to another directory")
        }
        // These describe the caller's place on the host, and would be misread inside.
        for name in [NamedCluster.variable, "NOTIFY_SOCKET", "JOURNAL_STREAM"] { unsetenv(name) }
        if !hasRoot { unsetenv("SUDO_UID") }
        let reaper = try Reaper(signals: [Signal.terminate, Signal.interrupt, Signal.hangUp, Signal.child])
        guard let child = try CurrentProcess.fork() else {
            Signal.unblockAll()
            return
        }
        flock(lock.number, LOCK_UN)
        let status = try reaper.wait(for: child)
        try lock.lockWaiting()
        // The kernel kills a command when the namespaces end, which then take no further process.
        if status == 128 + Signal.kill { _ = try first.waitForExit(milliseconds: 1000) }
        try self.endIfIdle(first, hasFailed: status != 0)
        withExtendedLifetime(lock) { CurrentProcess.exit(status) }
    }

    /// Moves this process into the namespaces, and returns their first process.
    private func join(holding lock: Descriptor) throws -> ProcessHandle {
        // A damaged record throws, since new namespaces would take the place of any that run.
        let isRunning = try self.files.machine.holder() != nil
        let cgroup = self.files.cgroup
        let scope = cgroup == nil ? try Self.enterScope() : nil
        if !isRunning {
            try Self.checkKernel()
            try cgroup?.make()
        }
        try cgroup?.enter()
        if !isRunning {
            try NamespaceHolder(files: self.files, hasCgroup: scope != nil).start(holding: lock)
            if let scope { try ControlGroups.delegate(scope) }
        }
        try cgroup?.delegate()
        guard let first = try self.files.machine.holder() else {
            throw BootstrapError(.process, "the cluster's namespaces have ended: run this command again")
        }
        // What this command starts must lie below the root of the cgroup namespace.
        if scope != nil, let group = Self.cgroup(of: first.pid), access(group, W_OK) == 0 {
            try Files.write(Array("0".utf8), to: group + "/cgroup.procs")
        }
        let all: CurrentProcess.Namespaces = [.mounts, .network, .hostname, .ipc, .cgroups, .processes]
        try CurrentProcess.enter(getuid() == 0 ? all : all.union(.users), of: first.handle.descriptor)
        return first.handle
    }

    private static func checkKernel() throws {
        if let problem = KernelRequirements.versionProblem(minimum: (5, 11), for: "a cluster in namespaces") {
            throw BootstrapError(.notPermitted, problem)
        }
        guard access("/dev/net/tun", R_OK | W_OK) == 0 else {
            let remedy = "run `sudo modprobe tun` and `sudo chmod 666 /dev/net/tun`"
            throw BootstrapError(.notPermitted, "a cluster in namespaces needs /dev/net/tun: \(remedy)")
        }
    }

    /// Has the user's systemd move this process into a delegated cgroup, and returns its directory; nil if there is no
    /// such systemd, or no cgroup v2.
    private static func enterScope() throws -> String? {
        guard Files.exists(ControlGroups.root + "/cgroup.controllers"), let manager = UnitManager.of(user: getuid())
        else {
            return nil
        }
        let pid = getpid()
        try ForkedProcess.run {
            let properties: UnitManager.Properties = [
                "Description": .string("Martlet without root"),
                "PIDs": .array(of: "u", [.uint32(UInt32(clamping: pid))]),
                "Delegate": .bool(true),
                "TasksMax": .uint64(.max),
                "CollectMode": .string("inactive-or-failed"),
            ]
            try await manager.startTransient("martlet-\(UInt32.random(in: 0...UInt32.max)).scope", properties)
        }
        return Self.cgroup(of: pid)
    }

    private static func cgroup(of pid: Int32) -> String? {
        let line = Files.line("/proc/\(pid)/cgroup")?.parts("\n").first { $0.hasPrefix("0::") }
        return line.map { ControlGroups.root + $0.trimmingPrefix("0::") }
    }

    /// Ends the namespaces unless a node, a pod or another command runs in them.
    private func endIfIdle(_ first: ProcessHandle, hasFailed: Bool) throws {
        guard try !first.waitForExit(milliseconds: 0) else { return }
        // Only a child is in the PID namespace.
        guard let child = try CurrentProcess.fork() else {
            guard self.isIdle else { CurrentProcess.exit(EXIT_FAILURE) }
            let isGone = hasFailed ? self.isNew : self.purpose == .remove
            let directories = Self.dataDirectories.readOrEmpty() + [NodeSettings.defaults.dataDirectory]
            let hasData = directories.contains { Files.exists("\($0)/\(ClusterLayout.markerName)") }
            if isGone, !hasData, Self.dataDirectories.damage == nil { try self.removeFiles() }
            CurrentProcess.exit(EXIT_SUCCESS)
        }
        guard try Child.wait(pid: child) == EXIT_SUCCESS else { return }
        try first.signal(Signal.kill)
        _ = try first.waitForExit(milliseconds: 10_000)
    }

    private var isIdle: Bool {
        // A shim that was just told to end takes a moment.
        let milliseconds: Int32 = self.purpose == .stop || self.purpose == .remove ? 1000 : 0
        let others = ProcessTree.all.filter { ![1, getpid()].contains($0.pid) && $0.name != NamespaceHolder.connector }
        return others.allSatisfy { (try? ProcessHandle(pid: $0.pid)?.waitForExit(milliseconds: milliseconds)) != false }
    }

    private func removeFiles() throws {
        try Files.removeTree(self.files.data + ClusterLayout.bundleDirectory)
        try self.files.remove()
    }
}

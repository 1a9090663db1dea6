internal import Core
internal import Glibc
internal import Linux
internal import Settings
internal import Systemd

/// The cluster of an ordinary user. It runs in namespaces in which that user is root, and its commands enter them, so
/// that they work as on a machine of their own.
package struct RootlessCluster {
    /// The effect of a command on a cluster's life.
    package enum Purpose {
        case create, restore, use, stop, remove
    }

    /// The variable that asks for such a cluster where it is more likely that `sudo` was forgotten.
    private static let variable = "MARTLET_ROOTLESS"
    private static let dataDirectories = SavedLines(path: RootlessNetwork.directory + "/data-directories")

    private let files: RootlessFiles
    private let purpose: Purpose
    private let isNew: Bool

    /// Returns the calling user's cluster; nil for root, and if the user has none and the command makes none.
    /// - Throws: `BootstrapError` if it is more likely that `sudo` was forgotten, or if the kernel does not suffice.
    package init?(for purpose: Purpose) throws {
        Self.noteNeedlessSudo()
        guard getuid() != 0, let files = RootlessFiles() else { return nil }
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

    private static var machineHasCluster: Bool {
        let usual = NodeSettings.defaults
        let signs = [ClusterLayout.pki(in: usual.dataDirectory), usual.stateDirectory, SettingsFile.defaultPath]
        return signs.contains(where: Files.exists)
    }

    /// The directory that has the node's /var/lib, as its user sees it; nil outside of such a cluster.
    package static var directory: String? { RootlessNetwork.isInUse ? RootlessFiles()?.data : nil }

    /// Prints a note if `sudo` keeps this command from the only cluster that its caller has.
    private static func noteNeedlessSudo() {
        guard getuid() == 0, !Self.machineHasCluster, let sudoer = UserKubeconfig.sudoer,
            Files.exists(RootlessFiles(home: sudoer.home).lock)
        else { return }
        Console(standardError: true).line("Note: you have a cluster without root. For that one, leave out sudo.")
    }

    /// - Throws: `BootstrapError` if a file at this path would be hidden from the user, and end with the namespaces.
    package static func checkLasts(_ path: String) throws {
        let device = Files.identity(of: Files.nearestExisting(path))?.device
        guard RootlessNetwork.isInUse, device == Files.identity(of: "/run")?.device else { return }
        let remedy = "choose a place in your home directory"
        throw BootstrapError(.file, "\(path) would be lost when this cluster without root stops: \(remedy)")
    }

    /// Records a node's data directory, if it runs without root. Commands enter the namespaces until all are reset.
    package static func remember(dataDirectory: String) throws {
        guard RootlessNetwork.isInUse else { return }
        try Self.dataDirectories.write((Self.dataDirectories.lines + [dataDirectory]).distinct)
    }

    /// Returns in a child process inside the namespaces, which are made if necessary. This process, which must have a
    /// single thread, waits for the child and exits with its status.
    package func enter() throws {
        let directory = CurrentProcess.directory ?? "/"
        let lock = try self.files.makeAndLock()
        let first: ProcessHandle
        do {
            first = try self.join()
        } catch {
            if self.isNew { try? self.removeFiles() }
            throw error
        }
        guard chdir(directory) == 0 else {
            try self.endIfIdle(first, hasFailed: true)
            throw BootstrapError(.file, "a cluster without root cannot see \(directory): change to another directory")
        }
        // These describe the caller's place on the host, and would be misread inside.
        for name in ["SUDO_UID", "NOTIFY_SOCKET", "JOURNAL_STREAM"] { unsetenv(name) }
        let reaper = try Reaper(signals: [Signal.terminate, Signal.interrupt, Signal.hangUp, Signal.child])
        guard let child = try CurrentProcess.fork() else {
            Signal.unblockAll()
            return
        }
        flock(lock.number, LOCK_UN)
        let status = try Self.wait(for: child, with: reaper)
        try lock.lockWaiting()
        try self.endIfIdle(first, hasFailed: status != 0)
        withExtendedLifetime(lock) { CurrentProcess.exit(status) }
    }

    /// Returns the lines by which a process is recognized, although PIDs are reused.
    static func identity(of pid: Int32) -> [String] {
        let boot = Files.line("/proc/sys/kernel/random/boot_id") ?? ""
        return ["\(pid)", "\(ProcessHandle.startTime(ofPID: pid) ?? 0)", boot]
    }

    private func findFirstProcess() throws -> (pid: Int32, handle: ProcessHandle)? {
        let lines = self.files.firstProcess.lines
        guard let pid = lines.first.flatMap({ Int32($0) }), let handle = try? ProcessHandle(pid: pid),
            lines == Self.identity(of: pid), try !handle.waitForExit(milliseconds: 0)
        else { return nil }
        return (pid, handle)
    }

    /// Moves this process into the namespaces, and returns their first process.
    private func join() throws -> ProcessHandle {
        let scope = try Self.enterScope()
        if try self.findFirstProcess() == nil {
            try Self.checkKernel()
            try NamespaceKeeper(files: self.files, hasCgroup: scope != nil).start()
            if let scope { try ControlGroups.delegate(scope) }
        }
        guard let (pid, first) = try self.findFirstProcess() else {
            throw BootstrapError(.process, "the cluster's namespaces have ended: run this command again")
        }
        // What this command starts must lie below the root of the cgroup namespace.
        if scope != nil, let group = Self.cgroup(of: pid), access(group, W_OK) == 0 {
            try Files.write(Array("0".utf8), to: group + "/cgroup.procs")
        }
        let all: CurrentProcess.Namespaces = [.users, .mounts, .network, .hostname, .ipc, .cgroups, .processes]
        try CurrentProcess.enter(all, of: first.descriptor)
        return first
    }

    private static func checkKernel() throws {
        if let problem = KernelRequirements.versionProblem(minimum: (5, 11), for: "a cluster without root") {
            throw BootstrapError(.notPermitted, problem)
        }
        guard access("/dev/net/tun", R_OK | W_OK) == 0 else {
            let remedy = "run `sudo modprobe tun` and `sudo chmod 666 /dev/net/tun`"
            throw BootstrapError(.notPermitted, "a cluster without root needs /dev/net/tun: \(remedy)")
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

    /// Passes signals on to the child until it ends, and returns its status.
    private static func wait(for child: Int32, with reaper: Reaper) throws -> Int32 {
        while true {
            let (signals, exits) = try reaper.waitForEvents()
            if let exit = exits.first(where: { $0.pid == child }) { return exit.status }
            for signal in signals { kill(child, signal) }
        }
    }

    /// Ends the namespaces unless a node, a pod or another command runs in them.
    private func endIfIdle(_ first: ProcessHandle, hasFailed: Bool) throws {
        // Only a child is in the PID namespace.
        guard let child = try CurrentProcess.fork() else {
            guard self.isIdle else { CurrentProcess.exit(EXIT_FAILURE) }
            let isGone = hasFailed ? self.isNew : self.purpose == .remove
            let directories = Self.dataDirectories.lines + [NodeSettings.defaults.dataDirectory]
            let hasData = directories.contains { Files.exists("\($0)/\(DirectoryMarker.fileName)") }
            if isGone, !hasData { try self.removeFiles() }
            CurrentProcess.exit(EXIT_SUCCESS)
        }
        guard try Child.wait(pid: child) == EXIT_SUCCESS else { return }
        try first.signal(Signal.kill)
        _ = try first.waitForExit(milliseconds: 10_000)
    }

    private var isIdle: Bool {
        // A shim that was just told to end takes a moment.
        let milliseconds: Int32 = self.purpose == .stop || self.purpose == .remove ? 1000 : 0
        let others = ProcessTree.all.filter { ![1, getpid()].contains($0.pid) && $0.name != NamespaceKeeper.connector }
        return others.allSatisfy { (try? ProcessHandle(pid: $0.pid)?.waitForExit(milliseconds: milliseconds)) != false }
    }

    private func removeFiles() throws {
        try Files.removeTree(self.files.data + BundleStore.usualPlace)
        try self.files.remove()
    }
}

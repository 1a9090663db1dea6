internal import Backup
internal import ClusterPKI
internal import Core
internal import Glibc
internal import HighAvailability
internal import Linux
package import Logging
package import NodeConfiguration
internal import NodeProcesses
internal import NodeState
package import Reporting
internal import Runtime
package import Supervision
internal import Transport

/// Runs a node until it is told to end: this process supervises, and forks one process for each `ProcessRole`.
package struct ForegroundCluster {
    let options: ClusterOptions
    /// The settings that `options` were made from. They are saved once they have led to a ready node.
    let configuration: ClusterConfiguration
    let console: Console
    let logger: Logger
    package let rotation: LogRotation
    /// The connection to the command that waits for the node, if one does.
    let report: StartChannel?
    /// The lock that the starting command has handed on, if any.
    let lock: ProcessLock?
    /// The API server's socket that an upgrade has handed on, if any; it is closed here.
    let listener: Int32?

    package init(
        options: ClusterOptions,
        configuration: ClusterConfiguration,
        console: Console,
        logger: Logger,
        rotation: LogRotation,
        report: StartChannel?,
        lock: ProcessLock?,
        listener: Int32?
    ) {
        self.options = options
        self.configuration = configuration
        self.console = console
        self.logger = logger
        self.rotation = rotation
        self.report = report
        self.lock = lock
        self.listener = listener
    }

    package func run() throws {
        // The forked processes share the lock, so that the node counts as running until the last of them has ended.
        let lock = try self.lock ?? ProcessLock(path: ClusterLayout(self.options).pidFile)
        try withExtendedLifetime(lock) { try self.supervise() }
    }

    private func supervise() throws {
        OOMAdjustment.current = ProcessRole.api.oomScore
        // The processes that give up root cannot unpack the bundle.
        _ = try BundledFiles.directory()
        try ControlGroups.delegateNamespaceRoot()
        SystemCgroup.join(self.options.systemCgroupName)
        let role = self.options.isWorker ? "worker" : self.options.role == .single ? "cluster" : "control plane"
        self.console.line("Starting a \(role) on \(self.options.nodeName) (\(self.options.nodeAddress))")
        for note in self.configuration.choices + self.configuration.notes { self.console.note("\(note)") }
        for warning in KernelRequirements.warnings(self.options) { self.console.warning("\(warning)") }
        NodeProxies(ClusterLayout(self.options)).summary.forEach(self.console.emit)
        BackupSchedule.reviewAtStart(for: self.options, console: self.console)
        for topic in FindingRecord.Topic.allCases where topic != .backup {
            FindingRecord(ClusterLayout(self.options), topic).write([])
        }
        StoreRecord(ClusterLayout(self.options)).lastFailure = nil
        ClusterLayout(self.options).warnOfDamage(on: self.console)
        let processTable = try ProcessTable()
        // The clock is created before the forks, so that the timers of all processes fire together.
        let clock = CoalescingClock.system
        var isFirst = true
        var listener = self.listener
        let supervisor = ProcessSupervisor(
            self.options,
            processTable: processTable,
            log: self.rotation,
            logger: self.logger
        )
        try supervisor.run { role in
            var options = supervisor.options
            if !isFirst { options.forcesNewCluster = false }
            if let listener { InheritedListeners.add(descriptor: listener, port: options.apiServer.port) }
            let process = NodeProcess(
                role: role,
                processTable: processTable,
                console: self.console,
                logger: self.logger
            )
            let jail = try process.prepare(options, log: self.rotation, listener: listener)
            AsyncMain.run { [options, rotation] in
                try await process.run(options, in: jail, log: rotation, clock: clock)
            }
        } didFork: { _ in
            // The listener and --force-new-cluster apply only to the first API server process, which is forked first.
            if let number = listener.take() { close(number) }
            isFirst = false
        } didBecomeReady: {
            self.announceReadiness()
        }
        self.console.line("Stopped. Containers go on running; \(command: .stop(.all)) stops them.")
    }

    private func announceReadiness() {
        do {
            try self.configuration.save()
        } catch {
            self.console.warning("the settings could not be saved for the next start: \(error)")
        }
        do {
            try DataDiskRecord.note(self.options)
        } catch {
            self.console.warning("a start would not notice if the data directory's disk were away: \(error)")
        }
        let ready = "Ready after \(self.console.elapsed): "
        if self.options.isWorker {
            self.console.line(ready + "`kubectl get nodes` on the control plane shows this node")
        } else {
            // This runs in a separate process, because it switches to the invoking user and reads that user's file.
            try? ForkedProcess.run { [options, console] in UserKubeconfig.offer(options, lead: ready, on: console) }
        }
        let directory = self.options.networkDirectory
        if self.options.hasExternalNetwork {
            if NetworkConfigurations(directory: directory).summaries.isEmpty {
                self.console.line("The Node is NotReady until a CNI provider has configured \(directory).")
            }
        } else if self.options.externalRuntime != nil {
            self.console.line("The Node is NotReady unless the runtime reads its CNI configuration from \(directory).")
        }
        self.report?.reportReady()
    }
}

extension ForegroundCluster {
    /// The cgroup of the cluster's own processes. The kernel gives it the same weight as each of the machine's other
    /// cgroups, so the cluster gets its share of CPU however many other programs are busy. systemd does the same for
    /// Kubernetes' kubelet and runtime by running them as services.
    enum SystemCgroup {
        /// Moves this process, and so its future children, into the cgroup. Does nothing if the machine has no cgroups,
        /// or if the cgroup cannot be created.
        static func join(_ name: String) {
            // A systemd service must stay in its own cgroup, by which systemd tracks it.
            let own = Files.line("/proc/self/cgroup") ?? ""
            guard !own.split(separator: "\n").contains(where: { $0.hasSuffix(".service") }),
                let mounts = try? LinuxSystemCalls().mountTable(),
                let directory = CgroupLayout(mounts).directory(name, controller: "cpu")
            else { return }
            try? Files.makeDirectories(directory)
            try? Files.write(Array("0".utf8), to: "\(directory)/cgroup.procs")
        }
    }
}

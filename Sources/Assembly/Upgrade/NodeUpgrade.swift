internal import Backup
internal import ClusterPKI
internal import Core
internal import HighAvailability
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import Linux
package import Logging
package import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Supervision
internal import Systemd

/// The replacement of a node's running process by another program. Containers and rules stay as they are, and the API
/// server's socket listens throughout, so that new connections wait instead of being refused.
package struct NodeUpgrade {
    let options: ClusterOptions
    /// The path of the program to go to.
    package let program: String
    let logger: Logger
    private let process: Int32

    private var layout: ClusterLayout { ClusterLayout(self.options) }
    private var running: String { "/proc/\(self.process)/exe" }

    /// Prepares the upgrade of a running node to a program, or to this one for nil. Throws if no node is running.
    package init(_ options: ClusterOptions, to program: String?, logger: Logger) throws {
        guard let process = ProcessLock.holder(path: ClusterLayout(options).pidFile) else {
            throw BootstrapError(
                .notReady,
                "the node is not running: start it with \(command: .up()) of the new program"
            )
        }
        let path = program ?? Program.ownPath
        self.program = try Descriptor(path: path, .readOnly).path ?? path
        self.options = options
        self.logger = logger
        self.process = process
    }

    /// Starts a node that an interrupted upgrade has left without a process, so that the upgrade can be resumed.
    package static func startIfStopped(_ options: ClusterOptions, logger: Logger) async throws {
        guard ProcessLock.holder(path: ClusterLayout(options).pidFile) == nil else { return }
        try await Preflight(options: options).checkAndClaim()
        do {
            try await options.startInBackground(console: Console(), logger: logger)
        } catch {
            throw BootstrapError(.process, "\(error)\nTo go back, run \(command: .up(.detach)) with the former program")
        }
    }

    /// The versions of both programs and of all nodes, as rows of a table, and the reasons against the upgrade.
    package func plan() async throws -> (rows: [[String]], blockers: [String]) {
        let old = try await Self.version(of: self.running)
        let new = try await Self.version(of: self.program)
        var rows = [["running", old.text, Files.linkTarget(self.running) ?? ""], ["new", new.text, self.program]]
        if let blocker = VersionSkew.blocker(toDataFormatOf: new.text, after: old.text) {
            return (rows, [blocker])
        }
        if let downgrade = Downgrade(from: old.minor, to: new.minor, gates: self.options.featureGates) {
            let configuration = try NodeQuestions(options: self.options, logger: self.logger).clientConfiguration()
            let worker = self.options.isWorker ? self.options.nodeName : nil
            let blockers = try await KubernetesClient.with(configuration, logger: self.logger) {
                try await downgrade.blockers(asking: $0, onlyOn: worker)
            }
            guard blockers.isEmpty else { return (rows, blockers) }
        }
        if self.options.isWorker {
            // A worker reaches the API server through its own balancer.
            let balancer = ControlPlaneEndpoint(host: "127.0.0.1", port: self.options.apiServer.port)
            guard let server = try await ServerGreeting(from: balancer, logger: self.logger).minorVersion else {
                return (rows, [])
            }
            rows.append(["API server", "v1.\(server)"])
            return (rows, [VersionSkew.blocker(kubelet: new.minor, server: server)].compactMap(\.self))
        }
        let nodes = try await KubernetesClient.with(kubeconfig: self.options.kubeconfig, logger: self.logger) {
            try await $0.list(CoreV1.Node.self).items
        }
        var controlPlanes: [String: Int] = [:]
        var workers: [String: Int] = [:]
        for node in nodes where node.metadata.name != self.options.nodeName {
            let name = node.metadata.name
            let version = node.status.nodeInfo.kubeletVersion
            rows.append([node.isControlPlane ? "control plane" : "worker", version, name])
            let minor = VersionSkew.minor(in: version)
            if node.isControlPlane { controlPlanes[name] = minor } else { workers[name] = minor }
        }
        let blockers = VersionSkew.blockers(
            from: old.minor,
            to: new.minor,
            controlPlanes: controlPlanes,
            workers: workers
        )
        return (rows, blockers + (try await Self.quorumBlockers(self.options, logger: self.logger)))
    }

    /// True if both programs report the same version.
    package func keepsVersion() async throws -> Bool {
        try await Self.version(of: self.running).text == Self.version(of: self.program).text
    }

    /// Returns a blocker if the other control planes would have no quorum during the upgrade. A cluster with one or
    /// two control planes always pauses, so it gets no blocker.
    static func quorumBlockers(_ options: ClusterOptions, logger: Logger) async throws -> [String] {
        let membership = try StoreMembership(options, logger: logger)
        let others = try membership.others(so: "the quorum of the other control planes is not known").map(\.url)
        guard others.count > 1, await membership.healthyCount(of: others) <= (others.count + 1) / 2 else { return [] }
        return ["the other control planes would have no quorum meanwhile: start those that are down first"]
    }

    /// The unit that runs the node.
    private var unit: ServiceUnit? {
        guard NodeLaunch(of: self.process, self.options) == .service else { return nil }
        return UnitManager.system.map { ServiceUnit(manager: $0, options: self.options) }
    }

    /// Ends the running process and starts the new program; starts the old one again unless that is ready in time.
    package func apply(timeout: Duration, as operation: NodeOperation, console: Console) async throws {
        guard self.unit == nil else {
            let isPackaged = UpgradeDirectory.isPackaged(Files.linkTarget(self.running) ?? "")
            let remedy = isPackaged ? "install the new package" : "run the new program's `martlet install`"
            throw BootstrapError(.badOption, "systemd runs this node: \(remedy), which restarts it")
        }
        try await self.prepare(as: operation, console: console)
        try await self.restart(timeout: timeout, as: operation, console: console)
    }

    /// Checks that the new program accepts the node's settings, and backs a control plane up.
    package func prepare(as operation: NodeOperation, console: Console) async throws {
        try await self.options.checkSuits(program: self.program)
        try await operation.begin("backup", leaving: .settled)
        try Files.makeRestricted(self.layout.beforeUpgrade)
        guard !self.options.isWorker else { return }
        // If the new program runs already, the backup from before it is the one to keep.
        if operation.isResuming, Files.exists(self.backupPath), try await self.keepsVersion() { return }
        _ = try await console.step("backup") {
            let store = try StoreMembership(self.options, logger: self.logger)
            return try await BackupWriter(options: self.options, store: store).write(to: self.backupPath)
        }
    }

    /// Restarts the node with the new program until the next boot.
    /// - Parameter check: called when that is ready. If it throws, the old program starts again, too.
    package func restart(
        timeout: Duration,
        as operation: NodeOperation,
        console: Console,
        check: () async throws -> Void = {}
    ) async throws {
        let unit = self.unit
        let former = try self.keepRunningProgram()
        let arguments = self.options.upArguments(asVerboseAs: NodeLaunch.arguments(of: self.process))
        var next = BackgroundProcess(layout: self.layout, console: console, program: self.program)
        next.timeout = timeout
        next.listener = unit == nil ? try self.listener() : nil
        try await operation.begin("restart with the new program")
        // A terminal that closes now must not leave the node without a process.
        Signal.ignore([Signal.hangUp, Signal.interrupt, Signal.pipe])
        try await console.step("process \(self.process)") { try await self.stop(self.process, unit) }
        // A start that fails has killed its process.
        var started: Int32?
        do {
            if let unit {
                try await self.start(self.program, in: unit, timeout: timeout)
            } else {
                started = try await next.start(arguments)
            }
            next.listener = nil
            try await check()
        } catch {
            next.listener = nil
            console.line("The new program failed: \(error). Going back to \(former).")
            // A journal that cannot be written is no reason to stay with that program.
            try? await operation.begin("go back to the former program")
            try await self.stop(started, unit)
            if let unit {
                try await self.start(former, in: unit, timeout: ServiceUnit.startTimeout)
            } else {
                try await BackgroundProcess(layout: self.layout, console: console, program: former).start(arguments)
            }
            operation.withdraw()
            throw BootstrapError(.process, "the upgrade was rolled back; the log is \(self.layout.logFile)")
        }
    }

    /// Returns the API server's socket; nil on a worker.
    private func listener() throws -> Descriptor? {
        guard !self.options.isWorker else { return nil }
        return try ([self.process] + ProcessTree.forks(of: self.process).map(\.pid)).compactMap {
            try ProcessHandle.listener(ofPID: $0, port: self.options.apiServer.port)
        }.first
    }

    /// Ends that process or the unit's, and no other: a command of a version that knows no lock may have the node now.
    private func stop(_ process: Int32?, _ unit: ServiceUnit?) async throws {
        try await unit?.stop()
        try await ProcessLock.endHolder(path: self.layout.pidFile) { holder in
            holder == process || unit != nil && NodeLaunch(of: holder, self.options) == .service
        }
    }

    private func start(_ program: String, in unit: ServiceUnit, timeout: Duration) async throws {
        try ServiceUnit.setProvisionalProgram(UpgradeDirectory(self.layout).isProvisional(program) ? program : nil)
        try await unit.manager.reload()
        try await unit.manager.start(ServiceUnit.name, timeout: timeout)
        let running = ProcessLock.holder(path: self.layout.pidFile).map {
            RunningCluster(options: self.options, process: $0, logger: self.logger, timeout: timeout)
        }
        guard try await running?.becomesReady(changed: []) == true else {
            throw BootstrapError(.process, "it exited during startup")
        }
    }

    private var backupPath: String { "\(self.layout.beforeUpgrade)/backup.tar" }

    /// Returns the path of the running program, or that of a new copy if its file has been replaced.
    private func keepRunningProgram() throws -> String {
        let path = Files.linkTarget(self.running) ?? ""
        if Files.exists(path) { return path }
        let copy = "\(self.layout.beforeUpgrade)/martlet"
        try Files.replace(copy, with: Files.read(self.running, upTo: 1 << 30), mode: 0o755)
        try UpgradeDirectory.linkShim(beside: copy, toThatOf: path)
        return copy
    }

    package static func version(of program: String) async throws -> (text: String, minor: Int) {
        let output: String
        do {
            output = try await withStepTimeout(program) { try await Program(path: program).output(["--version"]) }
        } catch {
            throw BootstrapError(.badOption, "\(program) is not a martlet that runs on this machine: \(error)")
        }
        let text = output.cut(at: "\n").head
        guard text.hasPrefix("martlet "), let minor = VersionSkew.minor(in: text) else {
            throw BootstrapError(.badOption, "\(program) is not martlet")
        }
        return (text, minor)
    }
}

extension CoreV1.Node {
    /// True for a control plane. A worker can give itself the annotation, but not the trust.
    var isControlPlane: Bool {
        self.metadata.annotations[KeyRotation.generationAnnotation] != nil && NodeTrust(of: self) == .full
    }
}

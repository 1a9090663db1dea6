internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
package import Logging
internal import Runtime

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
            throw BootstrapError(.notReady, "the node is not running: start it with `martlet up` of the new program")
        }
        let path = program ?? Program.ownPath
        self.program = try Descriptor(path: path, .readOnly).path ?? path
        self.options = options
        self.logger = logger
        self.process = process
    }

    /// The versions of both programs and of all nodes, as rows of a table, and the reasons against the upgrade.
    package func plan() async throws -> (rows: [[String]], objections: [String]) {
        let old = try await Self.version(of: self.running)
        let new = try await Self.version(of: self.program)
        var rows = [["running", old.text, Files.linkTarget(self.running) ?? ""], ["new", new.text, self.program]]
        if self.options.isWorker {
            // A worker reaches the API server through its own balancer.
            let balancer = ControlPlaneEndpoint(host: "127.0.0.1", port: self.options.apiServer.port)
            guard let server = try await ServerGreeting(from: balancer, logger: self.logger).minorVersion else {
                return (rows, [])
            }
            rows.append(["API server", "v1.\(server)"])
            return (rows, [VersionSkew.objection(kubelet: new.minor, server: server)].compactMap(\.self))
        }
        let nodes = try await KubernetesClient.with(kubeconfig: self.options.kubeconfig, logger: self.logger) {
            try await $0.list(CoreV1.Node.self).items
        }
        var controlPlanes: [String: Int] = [:]
        var workers: [String: Int] = [:]
        for node in nodes where node.metadata.name != self.options.nodeName {
            let name = node.metadata.name
            let version = node.status.nodeInfo.kubeletVersion
            let isControlPlane =
                node.metadata.annotations[KeyRotation.generationAnnotation] != nil && NodeTrust(of: node) == .full
            rows.append([isControlPlane ? "control plane" : "worker", version, name])
            let minor = VersionSkew.minor(in: version)
            if isControlPlane { controlPlanes[name] = minor } else { workers[name] = minor }
        }
        let objections = VersionSkew.objections(
            from: old.minor,
            to: new.minor,
            controlPlanes: controlPlanes,
            workers: workers
        )
        return (rows, objections + (try await self.quorumObjections()))
    }

    /// True if both programs report the same version.
    package func keepsVersion() async throws -> Bool {
        try await Self.version(of: self.running).text == Self.version(of: self.program).text
    }

    /// Returns an objection if the other control planes would have no quorum during the upgrade. A cluster with one or
    /// two control planes always pauses, so it gets no objection.
    private func quorumObjections() async throws -> [String] {
        let membership = try StoreMembership(self.options, logger: self.logger)
        let others = membership.others.map(\.url)
        guard others.count > 1, await membership.healthyCount(of: others) <= (others.count + 1) / 2 else { return [] }
        return ["the other control planes would have no quorum meanwhile: start those that are down first"]
    }

    /// Ends the running process and starts the new program; starts the old one again unless that is ready in time.
    package func apply(timeout: Duration, console: Console) async throws {
        // The service may have started local nodes, but does not run them.
        let isInService = Files.line("/proc/\(self.process)/cgroup")?.contains("/martlet.service") == true
        guard !isInService || self.options.hostDirectory != nil else {
            let isPackaged = Files.linkTarget("/proc/\(self.process)/exe")?.hasPrefix("/usr/bin/") == true
            let remedy = isPackaged ? "install the new package" : "run the new program's `martlet install`"
            throw BootstrapError(.badOption, "systemd runs this node: \(remedy), which restarts it")
        }
        let arguments = try await self.checkedArguments()
        try Files.makeRestricted(self.layout.beforeUpgrade)
        let former = try self.keepRunningProgram()
        var next = BackgroundProcess(layout: self.layout, console: console, program: self.program)
        next.timeout = timeout
        if !self.options.isWorker {
            _ = try await console.step("backup") {
                let store = try StoreMembership(self.options, logger: self.logger)
                return try await BackupWriter(options: self.options, store: store).write(to: self.backupPath)
            }
            next.listener = try ([self.process] + ProcessTree.forks(of: self.process).map(\.pid)).compactMap {
                try ProcessHandle.listener(ofPID: $0, port: self.options.apiServer.port)
            }.first
        }
        // A terminal that closes now must not leave the node without a process.
        Signal.ignore([Signal.hangUp, Signal.interrupt, Signal.pipe])
        try await console.step("process \(self.process)") { try await ProcessLock.endHolder(path: self.layout.pidFile) }
        do {
            try await next.start(arguments)
        } catch {
            next.listener = nil
            console.line("The new program failed: \(error). Going back to \(former).")
            try await BackgroundProcess(layout: self.layout, console: console, program: former).start(arguments)
            throw BootstrapError(.process, "the upgrade was rolled back; the log is \(self.layout.logFile)")
        }
    }

    /// The arguments that start the node again. Throws if the new program would not start with the node's settings.
    private func checkedArguments() async throws -> [String] {
        let last = try Files.read("/proc/\(self.process)/cmdline").split(separator: 0).map {
            String(decoding: $0, as: UTF8.self)
        }
        do {
            _ = try await Self.output(
                of: self.program,
                ["config", "validate", "--data-dir", self.options.dataDirectory]
            )
        } catch {
            throw BootstrapError(
                .badOption,
                "nothing was changed, since \(self.program) cannot use the node's settings: \(error)"
            )
        }
        return self.options.upArguments(asVerboseAs: last)
    }

    private var backupPath: String { "\(self.layout.beforeUpgrade)/backup.tar" }

    /// Returns the path of the running program, or that of a new copy if its file has been replaced.
    private func keepRunningProgram() throws -> String {
        let path = Files.linkTarget(self.running) ?? ""
        if Files.exists(path) { return path }
        let copy = "\(self.layout.beforeUpgrade)/martlet"
        try Files.replace(copy, with: Files.read(self.running, upTo: 1 << 30), mode: 0o755)
        // A build that is not packaged has its shim beside it.
        let shim = RuntimeConfiguration.shimName
        try Files.replaceLink("\(self.layout.beforeUpgrade)/\(shim)", with: "\(Files.parent(path))/\(shim)")
        return copy
    }

    private static func output(of program: String, _ arguments: [String]) async throws -> String {
        try await withStepTimeout(program) { try await Program(path: program).output(arguments) }
    }

    static func version(of program: String) async throws -> (text: String, minor: Int) {
        let text = String(try await Self.output(of: program, ["--version"]).prefix { !$0.isNewline })
        guard text.hasPrefix("martlet "), let minor = VersionSkew.minor(in: text) else {
            throw BootstrapError(.badOption, "\(program) is not martlet")
        }
        return (text, minor)
    }
}

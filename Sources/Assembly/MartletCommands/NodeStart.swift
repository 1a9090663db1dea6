internal import ClusterPKI
internal import Core
internal import Diagnostics
internal import KubernetesAPI
internal import Lifecycle
internal import Linux
package import Logging
package import Node
internal import Supervision
internal import Systemd

/// The start of this machine's node, in the foreground or the background (`martlet up`).
package struct NodeStart {
    private let detach: Bool
    private let sample: Bool
    private let forceNewCluster: Bool
    private let readyDescriptor: Int32?
    private let lockDescriptor: Int32?
    private let listenerDescriptor: Int32?
    private let logger: Logger

    /// Takes the flags of `martlet up` that have these names. The descriptors are those that the process inherited.
    package init(
        detach: Bool,
        sample: Bool,
        forceNewCluster: Bool,
        readyDescriptor: Int32?,
        lockDescriptor: Int32?,
        listenerDescriptor: Int32?,
        logger: Logger
    ) {
        self.detach = detach
        self.sample = sample
        self.forceNewCluster = forceNewCluster
        self.readyDescriptor = readyDescriptor
        self.lockDescriptor = lockDescriptor
        self.listenerDescriptor = listenerDescriptor
        self.logger = logger
    }

    /// Runs the node until it is told to end, or exits once a detached node is ready. It forks, so the caller must
    /// never have started a thread.
    /// - Throws: `BootstrapError` for flags that do not fit the node, or if it cannot start.
    package func run(_ configuration: ClusterConfiguration) throws {
        var configuration = configuration
        try configuration.assume(configuration.savedRole)
        try configuration.avoidHostNetworks()
        var options = try configuration.options()
        options.forcesNewCluster = self.forceNewCluster
        try self.check(options)
        ProcessFlags.current = ProcessFlags(arguments: configuration.record.flags.map { "\($0.key)=\($0.value)" })
        try self.start(options, configuration)
    }

    private func check(_ options: ClusterOptions) throws {
        if self.sample {
            guard self.detach || options.localShape != nil else {
                throw BootstrapError(.badOption, "--sample needs --detach")
            }
            guard !options.isWorker, options.externalRuntime == nil else {
                throw BootstrapError(.badOption, "--sample needs a control plane with the built-in runtime")
            }
        }
        guard !self.forceNewCluster || options.runsStore else {
            throw BootstrapError(.badOption, "--force-new-cluster needs a control plane with the built-in store")
        }
        try options.checkIsSameNode()
    }

    private func start(_ options: ClusterOptions, _ configuration: ClusterConfiguration) throws {
        let report = try self.readyDescriptor.map { try Descriptor(inherited: $0, flag: "--ready-descriptor") }
        let lock = try self.lockDescriptor.map {
            try ProcessLock(inherited: Descriptor(inherited: $0, flag: "--lock-descriptor"))
        }
        let listener = try self.listenerDescriptor.map {
            try Descriptor(inherited: $0, flag: "--listener-descriptor").duplicate()
        }
        var options = options
        options.inheritsListener = listener != nil
        let console = Console()
        let logger = self.logger
        let hasSample = self.sample
        if let local = LocalCluster(options) {
            // This process only starts the nodes, and then exits.
            ServiceNotifier.send(["READY=1"])
            ServiceNotifier.disown()
            AsyncMain.run { try await local.start(configuration, console: console, withSample: hasSample) }
        }
        let layout = ClusterLayout(options)
        if ServiceNotifier.isExpected, !self.detach, lock == nil, ProcessLock.holder(path: layout.pidFile) != nil {
            console.line("Taking over from the node that runs in the background. Its pods keep running.")
            try ForkedProcess.run { try await ProcessLock.endHolder(path: layout.pidFile) }
        }
        let holder = lock == nil ? ProcessLock.holder(path: layout.pidFile) : nil
        let prepare: @Sendable () async throws -> Void = { [options, detach] in
            let running = holder.map { RunningCluster(options: options, process: $0, logger: logger) }
            if let running, try await running.becomesReady(changed: configuration.changed) {
                console.line(running.summary)
                if UserKubeconfig.isOffered(by: options) { console.line(UserKubeconfig.offer(options)) }
            } else {
                try await BootstrapError.advising { try await Preflight(options: options).checkAndClaim() }
                guard detach else { return }
                let arguments = CommandLine.arguments.dropFirst().filter { !["--detach", "--sample"].contains($0) }
                try await BackgroundProcess(layout: layout, console: console).start(arguments)
            }
            if hasSample { try await SampleWorkload(options: options, console: console, logger: logger).run() }
        }
        if self.detach { AsyncMain.run(prepare) }
        try ForkedProcess.run(prepare)
        if let holder, ProcessLock.holder(path: layout.pidFile) == holder { return }
        let log = NodeLog(options).open(level: logger.logLevel)
        try ForegroundCluster(
            options: options,
            configuration: configuration,
            console: log.console,
            logger: log.logger,
            rotation: log.rotation,
            report: report,
            lock: lock,
            listener: listener
        ).run()
    }
}

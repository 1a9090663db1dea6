internal import ClusterPKI
internal import Core
internal import Diagnostics
internal import Hosting
internal import KubernetesAPI
internal import Lifecycle
internal import Linux
internal import LocalClusters
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings
internal import Supervision
internal import Systemd

extension UpCommand {
    /// Runs the node until it is told to end, or exits once a detached node is ready. It forks, so the caller must
    /// never have started a thread.
    /// - Throws: `BootstrapError` for flags that do not fit the node, or if it cannot start.
    func runNode(_ configuration: ClusterConfiguration, logger: Logger) throws {
        var configuration = configuration
        try configuration.assume(configuration.savedRole)
        try configuration.avoidHostNetworks()
        var options = try configuration.options()
        options.forcesNewCluster = self.forceNewCluster
        try self.check(options)
        ProcessFlags.current = ProcessFlags(arguments: configuration.record.flags.map { "\($0.key)=\($0.value)" })
        BundledFiles.prefersHostPrograms = options.preferHostPrograms
        try IsolatedCluster.remember(dataDirectory: options.dataDirectory)
        guard ContainerInit.isNeeded, self.readyDescriptor == nil else {
            return try self.start(options, configuration, logger: logger)
        }
        try ContainerInit.run(options) {
            try self.start(options, configuration, logger: logger)
        } shutDown: { [options] in
            try await options.teardown(ResetPlan(options), console: Console(), logger: logger).shutDown()
        }
    }

    private func check(_ options: ClusterOptions) throws {
        if self.sample {
            guard self.detach || LocalCluster(options) != nil else {
                throw BootstrapError(.badOption, "--sample needs --detach")
            }
            guard !options.isWorker, options.externalRuntime == nil else {
                throw BootstrapError(.badOption, "--sample needs a control plane with the built-in runtime")
            }
        }
        guard !self.forceNewCluster || options.runsStore else {
            throw BootstrapError(.badOption, "--force-new-cluster needs a control plane with the built-in store")
        }
        if self.forceNewCluster, LocalCluster(options) != nil {
            throw BootstrapError(
                .badOption,
                "--force-new-cluster is for one node: run it there, with `martlet node exec`"
            )
        }
        try options.checkIsSameNode()
    }

    private func start(_ options: ClusterOptions, _ configuration: ClusterConfiguration, logger: Logger) throws {
        let report = try self.readyDescriptor.map {
            StartChannel(try Descriptor(inherited: $0, flag: "--ready-descriptor"))
        }
        let lock = try self.lockDescriptor.map {
            try ProcessLock(inherited: Descriptor(inherited: $0, flag: "--lock-descriptor"))
        }
        let listener = try self.listenerDescriptor.map {
            try Descriptor(inherited: $0, flag: "--listener-descriptor").duplicate()
        }
        var options = options
        options.inheritsListener = listener != nil
        let console = Console()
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
        // An operation starts its node in the background, or has systemd do it.
        let isByOperator = report == nil && !ServiceNotifier.isExpected
        let prepare: @Sendable () async throws -> Void = { [options, detach] in
            let running = holder.map { RunningCluster(options: options, process: $0, logger: logger) }
            try running?.checkStartIsNotForced()
            if let running, try await running.becomesReady(changed: configuration.changed) {
                console.line(running.summary)
                if UserKubeconfig.isOffered(by: options) { UserKubeconfig.offer(options, on: console) }
            } else {
                if isByOperator { try OperationJournal(dataDirectory: options.dataDirectory).checkIsIdle() }
                try await BootstrapError.advising { try await Preflight(options: options).checkAndClaim() }
                guard detach else { return }
                let arguments = CommandLine.arguments.dropFirst().filter { !["--detach", "--sample"].contains($0) }
                try await BackgroundProcess(layout: layout, console: console).start(arguments + ["--preflight-done"])
                if let unit = ServiceUnit(options), unit.isEnabled, !ServiceNotifier.isExpected {
                    try await unit.takeOver(console: console, logger: logger)
                }
            }
            guard hasSample else { return }
            try await SampleWorkload(options: options, console: console.about(.sample), logger: logger).run()
        }
        if self.detach { AsyncMain.run(prepare) }
        if !self.preflightDone { try ForkedProcess.run(prepare) }
        if let holder, ProcessLock.holder(path: layout.pidFile) == holder { return }
        let log = NodeLog(options).open(level: logger.logLevel, starter: report)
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

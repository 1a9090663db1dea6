internal import ClusterPKI
internal import Core
internal import Linux
internal import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Supervision

extension NodeProcess {
    /// Gives up the privileges that the role does not need. The process must have a single thread.
    /// - Parameter listener: the API server's socket, if this process has inherited it.
    package func prepare(_ options: ClusterOptions, log: LogRotation, listener: Int32?) throws -> ProcessJail {
        options.adoptProxies()
        try self.processTable.hideCredentials(from: self.role)
        do {
            if self.role != .node { try HelperProcess.start(for: self, options: options, log: log, listener: listener) }
            return try ProcessJail.enter(as: self.role, options: options, logger: self.logger)
        } catch {
            Self.record(startError: error, options)
            throw error
        }
    }

    private static func record(startError error: any Error, _ options: ClusterOptions) {
        FindingRecord(ClusterLayout(options), .start).write([Remedies(options).finding(forStartError: error)])
    }

    /// Runs the components of the role until SIGTERM or SIGINT.
    package func run(_ options: ClusterOptions, in jail: ProcessJail, log: LogRotation, clock: any WallClock)
        async throws
    {
        let loops = LoopTable()
        try await ComponentRun.untilSignalled {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addPart("log rotation") { try await log.follow(clock: clock) }
                group.addPart("heartbeat") {
                    while true {
                        self.processTable[self.role].heartbeat.write(["\(clock.steady().nanosecondsSinceEpoch)"])
                        try await clock.tick(every: Watchdog.interval)
                        if HelperProcess.isAnyGone { throw BootstrapError(.process, "its privileged helper has ended") }
                        try jail.check()
                    }
                }
                group.addPart("loop checks") { try await self.check(loops, clock: clock) }
                group.addPart("cluster") {
                    do {
                        try await LoopTable.$current.withValue(loops) {
                            try await self.runComponents(options) {
                                FindingRecord(ClusterLayout(options), .start).write([])
                                ProcessSupervisor.announceStart(of: self.role, on: self.processTable)
                            }
                        }
                    } catch  where !Task.isCancelled {
                        Self.record(startError: error, options)
                        throw error
                    }
                }
                try await group.next()
            }
        }
    }

    /// Checks the process's loops, and publishes their health when it changes.
    private func check(_ loops: LoopTable, clock: any WallClock) async throws {
        while true {
            guard let report = try await Self.nextReport(of: loops, clock: clock) else { continue }
            self.processTable[self.role].publish(loops: report)
            ProcessSupervisor.wake()
        }
    }

    private static func nextReport(of loops: LoopTable, clock: any WallClock) async throws -> [LoopHealth]? {
        #if DEBUG
            // A fail point for tests: the file names a loop that is to be held up.
            if CurrentProcess.environment("MARTLET_FAIL_POINTS") != nil,
                let name = Files.line("/etc/martlet-stalled-loop")
            {
                try await clock.tick(every: .milliseconds(50))
                return loops.check(stalling: name, now: clock.now())
            }
        #endif
        try await clock.tick(every: LoopTable.interval)
        return loops.check(now: clock.now())
    }

    private func runComponents(
        _ options: ClusterOptions,
        didBecomeReady: @escaping @Sendable () async throws -> Void
    ) async throws {
        if self.role == .node {
            try KernelSettingsRecord(ClusterLayout(options)).note(withIPv6: options.hasIPv6)
        }
        let record = ClusterLayout(options).components(of: self.role)
        let supervisor = Supervisor(sharing: (self.processTable, self.role), record: record)
        if options.isWorker {
            let worker = WorkerNode(
                options: options,
                supervisor: supervisor,
                console: self.console,
                logger: self.logger
            )
            return try await worker.run(didBecomeReady: didBecomeReady)
        }
        var options = options
        while true {
            do {
                guard self.role == .api else {
                    let clients = try await ControlPlaneClients(options, in: self, supervisor: supervisor)
                    return try await clients.run(didBecomeReady: didBecomeReady)
                }
                let server = try await ControlPlaneNode(options, in: self, supervisor: supervisor)
                return try await server.run(didBecomeReady: didBecomeReady)
            } catch is AuthorityRotated {
                self.logger.notice("restarting with the rotated CA", metadata: ["process": "\(self.role.processName)"])
                options.forcesNewCluster = false
            }
        }
    }
}

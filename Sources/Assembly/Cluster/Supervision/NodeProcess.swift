internal import Core
internal import Logging

/// The code that runs inside a process that the `ProcessSupervisor` has forked.
struct NodeProcess: Sendable {
    let role: ProcessRole
    let board: ProcessBoard
    let console: Console
    let logger: Logger

    /// Runs the components of the role until SIGTERM or SIGINT.
    func run(_ options: ClusterOptions, log: LogRotation, clock: any WallClock) async throws {
        try await ComponentRun.untilSignalled {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addPart("log rotation") { try await log.follow(clock: clock) }
                group.addPart("heartbeat") {
                    while true {
                        self.board[self.role].heartbeat.write(["\(clock.steady().nanosecondsSinceEpoch)"])
                        try await clock.tick(every: Watchdog.interval)
                    }
                }
                group.addPart("cluster") {
                    let record = FindingRecord(ClusterLayout(options), .start)
                    do {
                        try await self.runComponents(options) {
                            record.write([])
                            ProcessSupervisor.announceStart(of: self.role, on: self.board)
                        }
                    } catch  where !Task.isCancelled {
                        record.write([Finding(refusal: error, start: Remedies(options).start)])
                        throw error
                    }
                }
                try await group.next()
            }
        }
    }

    private func runComponents(
        _ options: ClusterOptions,
        didBecomeReady: @escaping @Sendable () async throws -> Void
    ) async throws {
        options.adoptProxies()
        let record = ComponentRecord(ClusterLayout(options), role: self.role)
        let supervisor = Supervisor(sharing: (self.board, self.role), record: record)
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
                return try await ControlPlaneNode(options, in: self, supervisor: supervisor).run(
                    didBecomeReady: didBecomeReady
                )
            } catch is AuthorityRotated {
                self.logger.notice("restarting with the rotated CA", metadata: ["process": "\(self.role.processName)"])
                options.forcesNewCluster = false
            }
        }
    }
}

internal import Core
internal import Glibc
internal import KubernetesClient
internal import Linux
package import Logging
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import StateFiles
package import Supervision
internal import Systemd

/// The parent of a node's processes: it forks them, restarts those that end or hang, and writes their crash reports.
/// It reads no object and talks only to the kernel and systemd, so that nothing in the cluster can end it. If it is
/// killed, the kernel kills them.
///
/// State: confined to the only thread of its process (see `ForkedProcess`).
package final class ProcessSupervisor {
    private struct Running {
        let role: ProcessRole
        let recorder: CrashRecorder
        var watchdog = Watchdog()
        var wasAskedToStop = false
    }

    private let roles: [ProcessRole]
    private let processTable: ProcessTable
    private let network: NetworkFollower
    private let crashes: CrashDirectory
    private let loopRecord: NodeStateFile<[LoopHealth]>
    /// The versions of the processes' loops that the record has.
    private var recordedLoops: [Int] = []
    private let log: LogRotation
    private let logger: Logger
    private let clock = SystemWallClock()
    private var schedule: ProcessSchedule
    private var history = CrashHistory()
    private var running: [Int32: Running] = [:]
    /// The processes that are writing crash reports.
    private var reporters: Set<Int32> = []

    package init(_ options: ClusterOptions, processTable: ProcessTable, log: LogRotation, logger: Logger) {
        self.network = NetworkFollower(options, now: self.clock.steady(), logger: logger)
        let layout = ClusterLayout(options)
        self.roles = options.processes
        self.processTable = processTable
        self.crashes = CrashDirectory(path: layout.crashes)
        self.loopRecord = layout.loops
        self.log = log
        self.logger = logger.of("supervisor")
        self.schedule = ProcessSchedule(roles: self.roles, now: self.clock.steady())
    }

    /// The options for a process that starts now, which have the node's present addresses.
    package var options: ClusterOptions { self.network.options }

    /// Tells the supervisor, from one of its processes, that this process has finished its start.
    static func announceStart(of role: ProcessRole, on processTable: ProcessTable) {
        processTable[role].didStart()
        Self.wake()
    }

    /// Makes the supervisor look at the table, from one of its processes.
    static func wake() {
        // Without the signal, the supervisor notices at its next look.
        if kill(getppid(), SIGUSR1) != 0 { _ = try? PrivilegedTask.wakeSupervisor.run() }
    }

    /// Runs the processes until SIGTERM or SIGINT, and returns when all have ended.
    /// - Parameters:
    ///   - main: the main function of each process, called in that process.
    ///   - didFork: called in the supervisor after each fork.
    ///   - didBecomeReady: called once, when the node is ready.
    /// - Throws: `ExitStatus` if a process failed during the start; it has then printed its error.
    package func run(
        main: (ProcessRole) throws -> Void,
        didFork: (ProcessRole) -> Void,
        didBecomeReady: () -> Void
    ) throws {
        Signal.ignoreBrokenPipes()
        let reaper = try Reaper(signals: [Signal.terminate, Signal.interrupt, Signal.child, SIGUSR1])
        self.attempt("failed to read the list of objects that caused crashes") {
            self.history = try self.crashes.history()
        }
        var report = ServiceReport(watchdogTimeout: ServiceNotifier.watchdogTimeout, now: self.clock.steady())
        while self.schedule.stop == nil || !self.running.isEmpty || !self.reporters.isEmpty {
            for role in self.schedule.takeDue(now: self.clock.steady()) where self.start(role, main) { didFork(role) }
            self.processTable.supervisor.publish(self.schedule.lives)
            try self.wait(for: reaper)
            // Signals are read first: a terminal sends SIGINT to all processes, and their exits are then not failures.
            while let number = try reaper.nextSignal() {
                guard number == Signal.terminate || number == Signal.interrupt else { continue }
                self.schedule.beginStop(status: 0, now: self.clock.steady())
            }
            while let exit = try reaper.nextExit() { self.ended(exit) }
            self.killHungProcesses()
            self.recordLoops()
            if self.schedule.stop == nil { self.followNetwork() }
            if let stop = self.schedule.stop {
                self.stopAll(byForce: self.clock.steady() >= stop.deadline)
            } else if self.schedule.isStarting, self.isReady {
                self.schedule.isStarting = false
                self.processTable.supervisor.didStart()
                didBecomeReady()
            }
            ServiceNotifier.send(report.update(self.state, now: self.clock.steady()))
            // Errors such as a full disk are ignored, because the next iteration tries again.
            try? self.log.rotateIfLarge()
        }
        if let status = self.schedule.stop?.status, status != 0 { throw ExitStatus(status) }
    }

    private var isReady: Bool { self.roles.allSatisfy { !$0.isNeededForReadiness || self.processTable[$0].hasStarted } }

    private var state: ServiceReport.State {
        if let stop = self.schedule.stop { return .stopping(hasFailed: stop.status != 0) }
        guard self.schedule.isStarting else { return .ready }
        return .starting(
            self.roles.filter { $0.isNeededForReadiness && !self.processTable[$0].hasStarted }.map(\.processName)
        )
    }

    private func wait(for reaper: Reaper) throws {
        let now = self.clock.steady()
        var longest = min(LogRotation.interval, Watchdog.interval)
        if self.schedule.stop == nil, self.schedule.restart == nil {
            longest = min(longest, self.network.nextLook - now)
        }
        let pause = min(longest, self.schedule.nextWake(now: now).map { $0 - now } ?? longest)
        var poller = Poller()
        _ = poller.add(reaper.descriptor, for: .reading)
        try poller.wait(milliseconds: Int32(max(0, pause.nanoseconds) / 1_000_000) + 1)
    }

    /// Forks a process; false if that failed, as it may for lack of memory.
    private func start(_ role: ProcessRole, _ main: (ProcessRole) throws -> Void) -> Bool {
        do {
            let recorder = try CrashRecorder()
            let pid = try ForkedProcess.start {
                CurrentProcess.setName(role.processName)
                OOMAdjustment.current = role.oomScore
                recorder.install(history: self.history)
                try main(role)
            }
            self.running[pid] = Running(role: role, recorder: recorder)
            return true
        } catch {
            self.logger.error("failed to start a process", metadata: [LogKey.error: "\(error)"])
            self.restart(role, after: .exit(status: EXIT_FAILURE))
            return false
        }
    }

    private func killHungProcesses() {
        for (pid, process) in self.running where !process.watchdog.hasExpired {
            self.running[pid]?.watchdog.check(
                self.processTable[process.role].heartbeat.read(),
                now: self.clock.steady()
            )
            if self.running[pid]?.watchdog.hasExpired == true { kill(pid, Signal.kill) }
        }
    }

    /// Writes the record of the loops if it has changed. A process that hangs cannot report its own.
    private func recordLoops() {
        let now = self.clock.now()
        let blocker = "the process hangs, and is restarted after \(Watchdog.timeoutSeconds) s"
        let hung = self.running.values.compactMap { process in
            process.watchdog.silence.map {
                LoopHealth(name: process.role.processName, stuckSince: (now - $0).secondsSinceEpoch, blocker: blocker)
            }
        }
        if Set(hung.map(\.name)) != Set(self.processTable.supervisor.loops.map(\.name)) {
            self.processTable.supervisor.publish(loops: hung)
        }
        let versions =
            [self.processTable.supervisor.loopsVersion] + self.roles.map { self.processTable[$0].loopsVersion }
        let isCurrent = versions == self.recordedLoops && Files.exists(self.loopRecord.path)
        // After an error, such as a full disk, the next iteration tries again.
        guard !isCurrent, (try? self.loopRecord.write(self.processTable.loops)) != nil else { return }
        self.recordedLoops = versions
    }

    /// Restarts the processes when the node's addresses change.
    private func followNetwork() {
        let now = self.clock.steady()
        if self.schedule.restart == nil, case let roles = self.network.look(now: now), !roles.isEmpty {
            self.schedule.beginRestart(of: roles, now: now)
        }
        guard let (roles, deadline) = self.schedule.restart else { return }
        self.stop(roles, byForce: now >= deadline)
        guard !self.running.values.contains(where: { roles.contains($0.role) }) else { return }
        if roles.contains(.api) { self.processTable.forgetAPIServer() }
        self.schedule.finishRestart(now: now)
    }

    private func stop(_ roles: [ProcessRole], byForce: Bool) {
        for (pid, process) in self.running where roles.contains(process.role) && (byForce || !process.wasAskedToStop) {
            kill(pid, byForce ? Signal.kill : Signal.terminate)
            self.running[pid]?.wasAskedToStop = true
        }
    }

    private func stopAll(byForce: Bool) {
        self.stop(self.roles, byForce: byForce)
        for pid in self.reporters where byForce { kill(pid, Signal.kill) }
    }

    /// Handles the exit of a child. That may also be an adopted orphan, such as the shim of a restarted runtime.
    private func ended(_ exit: Reaper.Exit) {
        self.reporters.remove(exit.pid)
        guard let process = self.running.removeValue(forKey: exit.pid) else { return }
        self.processTable[process.role].publish(loops: [])
        guard exit.status > 128 else { return self.restart(process.role, after: .exit(status: exit.status)) }
        let signal = exit.status - 128
        let evidence = process.recorder.evidence()
        let isStopSignal = [Signal.terminate, Signal.interrupt, Signal.kill].contains(signal)
        if isStopSignal, self.schedule.stop != nil || process.wasAskedToStop { return }
        let report = CrashReport(
            role: process.role,
            pid: exit.pid,
            signal: signal,
            time: self.clock.now(),
            frames: evidence.frames,
            suspects: evidence.suspects,
            wasHung: process.watchdog.hasExpired
        )
        self.record(report)
        self.restart(process.role, after: .signal(signal, hasSuspect: !report.suspects.isEmpty))
    }

    private func restart(_ role: ProcessRole, after end: ProcessSchedule.End) {
        guard let pause = self.schedule.ended(role, end, now: self.clock.steady()) else { return }
        self.logger.error(
            "process exited, restarting",
            metadata: ["process": "\(role.processName)", LogKey.error: "\(end)", LogKey.duration: "\(pause)"]
        )
    }

    /// Counts the crash against its suspects, and has the report written. The history in memory is the one that counts,
    /// so that objects are skipped even while the disk is full.
    private func record(_ report: CrashReport) {
        for suspect in report.suspects { self.history.record(suspect, now: report.time) }
        self.logger.error(
            "process crashed",
            metadata: [
                "process": "\(report.role.processName)", LogKey.error: "\(report.cause)",
                "objects": "\(report.suspects)", LogKey.path: "\(self.crashes.path)/\(report.fileName)",
            ]
        )
        let summary = "\(report.summary). The report is \(self.crashes.path)/\(report.fileName)"
        self.processTable.crashes.write(
            self.processTable.crashes.read().suffix(CrashDirectory.reportsMax - 1) + [summary]
        )
        self.attempt("failed to save the crash report") {
            if !report.suspects.isEmpty { try self.crashes.save(self.history) }
            try self.crashes.save(report.text(describe: CrashReport.number), as: report.fileName)
        }
        guard !report.frames.isEmpty else { return }
        // Reading the symbol tables takes time and memory, which the restart should not wait for.
        self.attempt("failed to symbolize the crash report") {
            let pid = try ForkedProcess.start {
                OOMAdjustment.current = 0
                let text = report.text(describe: CrashReport.symbol)
                for line in text.split(separator: "\n") { self.logger.error("\(line)") }
                try self.crashes.save(text, as: report.fileName)
            }
            self.reporters.insert(pid)
        }
    }

    private func attempt(_ failure: Logger.Message, _ body: () throws -> Void) {
        do { try body() } catch { self.logger.error(failure, metadata: [LogKey.error: "\(error)"]) }
    }
}

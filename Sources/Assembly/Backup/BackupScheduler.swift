internal import Blocking
internal import Core
internal import Linux
package import Logging
internal import Logs
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import StateFiles
package import Supervision

/// The component that follows a `BackupSchedule`, and records its failures for `martlet status`.
package struct BackupScheduler: Sendable {
    /// The exit status with which timeout(1) says that the time was up.
    private static let timedOutStatus: Int32 = 124
    /// The backups' directory may be a share that hangs.
    private static let threads = BlockingWork.Pool("backups", threadsMax: 1)

    package let schedule: BackupSchedule
    let options: ClusterOptions
    let clock: any WallClock
    let logger: Logger
    /// The `martlet` that makes the backups. A separate process keeps their writes and memory out of the node.
    var program = Program(path: Program.ownPath)

    /// The timeout of a backup, and that of the command.
    private var secondsMax: Int64 { max(self.schedule.intervalSeconds, 3600) }
    private var series: BackupSeries { BackupSeries(self.options, directory: self.schedule.directory) }

    /// Follows a node's schedule as one of its components, until cancelled. Returns at once if it has none.
    package static func run(_ options: ClusterOptions, under supervisor: Supervisor, logger: Logger) async throws {
        guard let schedule = options.backupSchedule else { return }
        let clock = CoalescingClock.system
        let logger = logger.of("backup")
        let backups = BackupScheduler(schedule: schedule, options: options, clock: clock, logger: logger)
        try await supervisor.run("backup", logger: logger, backups.run)
    }

    /// Makes passes until cancelled.
    package func run() async throws {
        // The pause begins short, so that a restart shows its effect soon.
        var pause = Backoff(first: .seconds(5), max: .seconds(60))
        while true {
            try await self.clock.tick(every: min(pause.next(), .seconds(self.schedule.intervalSeconds)))
            try await self.pass()
        }
    }

    /// Makes a backup if there is none from the last interval, and hands the newest to the command unless that has
    /// succeeded for it. Throws only if cancelled.
    func pass() async throws {
        do {
            try await self.makeIfDue()
            self.logger.succeeded(to: "make the scheduled backup")
            self.report(nil, as: .backupFailed)
        } catch {
            try Task.checkCancellation()
            self.logger.failed(to: "make the scheduled backup", cause: error, level: .error, logAfter: .zero)
            let step =
                BootstrapError.isForLackOfSpace(error)
                ? RemedyStep(action: .freeSpace, path: self.schedule.directory)
                : .manual("remove that cause; Martlet tries again every minute")
            let finding = Finding(.backupFailed, "the scheduled backup fails", cause: "\(error)", steps: [step])
            self.report(finding, as: .backupFailed)
        }
        do {
            try await self.handOverNewest()
            self.logger.succeeded(to: "run --backup-command")
            self.report(nil, as: .backupCommandFailed)
        } catch {
            try Task.checkCancellation()
            self.logger.failed(to: "run --backup-command", cause: error, level: .error, logAfter: .zero)
            let what = "--backup-command fails, so the newest backup is only in \(self.schedule.directory)"
            let remedy = "fix the command or its destination; Martlet tries again every minute"
            self.report(
                Finding(.backupCommandFailed, what, cause: "\(error)", remedy: remedy),
                as: .backupCommandFailed
            )
        }
    }

    /// Replaces the finding of one kind. The others stay, since their next attempt may take hours.
    private func report(_ finding: Finding?, as kind: Finding.Kind) {
        let record = FindingRecord(ClusterLayout(self.options), .backup)
        let own = [finding].compactMap(\.self)
        let other = record.findings.filter { $0.kind != kind }
        record.write(kind == .backupFailed ? own + other : other + own)
    }

    private func makeIfDue() async throws {
        let newest = try await BlockingWork.run(Self.threads) {
            try self.checkDiskIsMounted()
            try Files.makeDirectories(self.schedule.directory, mode: 0o700)
            return self.series.entries.last
        }
        // A backup dated in the future, by a clock that was ahead, must not delay the next one.
        if let newest,
            (0..<self.schedule.intervalSeconds).contains(self.clock.now().secondsSinceEpoch &- newest.seconds)
        {
            return
        }
        var arguments = ["backup", "save", self.schedule.directory, "--data-dir", self.options.dataDirectory]
        arguments += ["--scheduled-retention", "\(self.schedule.retention)"]
        if self.schedule.includesVolumes { arguments.append("--volumes") }
        if let keyFile = self.schedule.keyFile { arguments += ["--key-file", keyFile] }
        let outcome = try await withTimeLimit(
            .seconds(self.secondsMax),
            message: "it has not ended within \(self.secondsMax) s"
        ) { [arguments] in
            try await self.program.events(of: arguments)
        }
        if let failure = outcome.failure {
            throw BootstrapError(failure.topic == .fullDisk ? .diskFull : .process, failure.text)
        }
        self.report(warnings: outcome.events.filter { $0.kind == .warning })
    }

    /// Throws if the directory is no longer on the file system that it was on. The backups would otherwise go to the
    /// disk below, which is often the one that they are to insure against.
    private func checkDiskIsMounted() throws {
        let directory = self.schedule.directory
        let table = try LinuxSystemCalls().mountTable()
        let record = ClusterLayout(self.options).backupDisk
        // No backup at all would be worse than one on the wrong disk.
        if let damage = record.damage {
            self.logger.warning("the backups' disk is not checked", metadata: [LogKey.error: "\(damage)"])
        }
        let former = (try? record.read()).flatMap { $0.directory == directory ? $0.mountPoint : nil }
        if let former, former != "/", !table.entries.contains(where: { $0.target == former }) {
            let remedy = "mount it, or remove \(record.path) to go on without it"
            throw BootstrapError(.file, "\(former), which has held \(directory), is not mounted: \(remedy)")
        }
        // A full data disk must not prevent a backup.
        try? record.write(DiskRecord(directory: directory, mountPoint: table.holder(of: directory)?.target ?? "/"))
    }

    /// Logs the warnings of a backup. A volume without data is the node's trouble, so it is a finding too.
    private func report(warnings: [ConsoleEvent]) {
        for warning in warnings {
            self.logger.warning("scheduled backup needs attention", metadata: ["reason": "\(warning.text)"])
        }
        let finding = warnings.first { $0.topic == .missingVolume }.map { warning in
            Finding(
                .backupIncomplete,
                "the newest scheduled backup lacks a volume",
                cause: warning.text,
                remedy:
                    "mount the disk of \(ClusterLayout(self.options).volumes), or delete the PersistentVolume if its "
                    + "data are gone; the next backup ends this"
            )
        }
        self.report(finding, as: .backupIncomplete)
    }

    /// Runs the command unless it has succeeded for the newest backup, which a file remembers across restarts.
    private func handOverNewest() async throws {
        guard let command = self.schedule.command else { return }
        let path = "\(self.schedule.directory)/.handed-over-\(self.options.nodeName)"
        let record: NodeStateFile<[String]> = ClusterLayout(self.options).file(path, formerly: .list())
        let (newest, last) = try await BlockingWork.run(Self.threads) {
            (self.series.entries.last?.name, record.readOrEmpty())
        }
        guard let newest, last != [newest] else { return }
        let seconds = self.secondsMax
        let shell = [Program.shell, "-c", "exec > /dev/null; \(command)", "sh", "\(self.schedule.directory)/\(newest)"]
        // timeout(1) ends the command's children, too. BusyBox's has only the short option.
        let outcome = try await Program.required("timeout").outcome(["-k", "10", "\(seconds)"] + shell)
        guard outcome.status == 0 else {
            let hint = outcome.status == Self.timedOutStatus ? "; its time limit is \(seconds) seconds" : ""
            throw BootstrapError(.process, outcome.failureText + hint)
        }
        try await BlockingWork.run(Self.threads) { try record.write([newest]) }
    }
}

extension BackupSchedule {
    /// Says at a node's start why its backups will not be made, and forgets the failures of a schedule that it no
    /// longer has. The node starts in any case, since the cluster can run without backups.
    package static func reviewAtStart(for options: ClusterOptions, console: Console) {
        if options.backupSchedule == nil { FindingRecord(ClusterLayout(options), .backup).write([]) }
        Self.notes(on: options).forEach(console.emit)
    }

    /// Returns the reasons why the settings would not give the backups that they seem to ask for.
    package static func notes(on options: ClusterOptions) -> [ConsoleEvent] {
        guard let schedule = options.backupSchedule else {
            guard options.backups.directory != nil else { return [] }
            return [
                ConsoleEvent(.note, "a worker has only volumes to back up, and does that with --backup-volumes true.")
            ]
        }
        do {
            _ = try schedule.keyFile.map(BackupKey.encrypting)
            return []
        } catch {
            return [ConsoleEvent(.warning, "scheduled backups fail until --backup-key-file is fixed: \(error)")]
        }
    }
}

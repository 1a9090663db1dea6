internal import ArgumentParser
internal import Core
internal import Linux
internal import Logging

/// A schedule that writes backups into a directory at an interval, and keeps only the newest ones.
struct BackupSchedule: Hashable, Sendable {
    /// The flags that configure a control plane's scheduled backups.
    struct Flags: ParsableArguments {
        @Option(help: "Directory for scheduled backups of this control plane; by default none are made.")
        var backupDir: String?
        @Option(help: "Time between scheduled backups.") var backupInterval = "24h"
        @Option(help: "Number of scheduled backups to keep.") var backupRetention = 7
        @Option(help: "Include this node's local volumes in scheduled backups: true or false.") var backupVolumes =
            false
        @Option(help: "Encrypt scheduled backups with the key in this file.") var backupKeyFile: String?
        @Option(help: "Shell command that is given each scheduled backup as $1, such as: rclone copy \"$1\" remote:")
        var backupCommand: String?

        func schedule() throws -> BackupSchedule? {
            guard let directory = self.backupDir else {
                guard self.backupVolumes || self.backupKeyFile != nil || self.backupCommand != nil else { return nil }
                let flags = "--backup-volumes, --backup-key-file and --backup-command"
                throw BootstrapError(.badOption, "\(flags) are for scheduled backups, which need --backup-dir")
            }
            guard let seconds = DurationText.decode(self.backupInterval).map({ $0 / 1_000_000_000 }), seconds > 0 else {
                throw BootstrapError(.badOption, "--backup-interval \(self.backupInterval) is no duration such as 24h")
            }
            guard self.backupRetention > 0 else {
                throw BootstrapError(.badOption, "--backup-retention \(self.backupRetention) would keep no backup")
            }
            return BackupSchedule(
                directory: directory,
                intervalSeconds: seconds,
                retention: self.backupRetention,
                includesVolumes: self.backupVolumes,
                keyFile: self.backupKeyFile,
                command: self.backupCommand
            )
        }
    }

    /// The prefix of those output lines of `martlet backup` that are copied to the log.
    static let warningPrefix = "Warning: "
    /// The minimum timeout of `command`. The timeout is the backup interval if that is longer.
    private static let commandSecondsMin: Int64 = 3600

    let directory: String
    let intervalSeconds: Int64
    let retention: Int
    var includesVolumes = false
    /// The path of the `BackupKey`, if backups are encrypted.
    var keyFile: String?
    /// The shell command that each backup is handed to.
    var command: String?

    /// Prints a warning if the key cannot be used. The node still starts, since the cluster can run without backups.
    func warnOfUnusableKey(on console: Console) {
        do {
            _ = try self.keyFile.map(BackupKey.init)
        } catch {
            console.line("\(Self.warningPrefix)scheduled backups fail until --backup-key-file is mended: \(error)")
        }
    }

    /// The name of a backup in a directory: `martlet-NODE-SECONDS.tar`, with the seconds since the epoch, and with
    /// `.age` after it if it is encrypted.
    static func fileName(node: String, now: Instant, isEncrypted: Bool) -> String {
        "martlet-\(node)-\(now.secondsSinceEpoch).tar\(isEncrypted ? ".age" : "")"
    }

    /// Picks a node's backups out of a list of file names, and returns them oldest first.
    static func backups(among names: [String], node: String) -> [(seconds: Int64, name: String)] {
        let prefix = "martlet-\(node)-"
        return names.filter { $0.hasPrefix(prefix) }.compactMap { name -> (seconds: Int64, name: String)? in
            guard let suffix = [".tar", ".tar.age"].first(where: { name.hasSuffix($0) }) else { return nil }
            return Int64(name.dropFirst(prefix.count).dropLast(suffix.count)).map { ($0, name) }
        }.sorted { $0.seconds < $1.seconds }
    }

    /// Makes a backup whenever there is none from the last interval, and hands the newest to `command` until that has
    /// succeeded. Runs until cancelled.
    func run(of options: ClusterOptions, clock: any WallClock, logger: Logger) async throws {
        while true {
            try await clock.tick(every: .seconds(min(60, self.intervalSeconds)))
            do {
                try await self.makeIfDue(options, now: clock.now(), logger: logger)
            } catch  where !Task.isCancelled {
                logger.error("scheduled backup failed", metadata: [LogKey.error: "\(error)"])
            }
            do {
                try await self.handOverNewest(node: options.nodeName, clock: clock)
            } catch  where !Task.isCancelled {
                // With its prefix, an error reported by timeout(1) would read as if the command had timed out.
                let cause = "\(error)".trimmingPrefix("timeout: ")
                logger.error("--backup-command failed", metadata: [LogKey.error: "\(cause)"])
            }
        }
    }

    private func makeIfDue(_ options: ClusterOptions, now: Instant, logger: Logger) async throws {
        try Files.makeDirectories(self.directory, mode: 0o700)
        let backups = Self.backups(among: try Files.names(in: self.directory), node: options.nodeName)
        // A backup dated in the future, by a clock that was ahead, must not delay the next one.
        let recent = (now.secondsSinceEpoch - self.intervalSeconds + 1)...now.secondsSinceEpoch
        guard !backups.contains(where: { recent.contains($0.seconds) }) else { return }
        var arguments = ["backup", self.directory, "--data-dir", options.dataDirectory]
        if self.includesVolumes { arguments.append("--volumes") }
        if let keyFile { arguments += ["--key-file", keyFile] }
        // A separate process keeps the backup's blocking writes and memory use out of the API server.
        let output = try await Program(path: Program.ownPath).output(arguments)
        for line in output.split(separator: "\n") where line.hasPrefix(Self.warningPrefix) {
            logger.warning("scheduled backup needs attention", metadata: ["reason": "\(line)"])
        }
        for old in backups.dropLast(self.retention - 1) { try Files.remove("\(self.directory)/\(old.name)") }
    }

    /// Runs `command` unless it has succeeded for the newest backup, which a file remembers across restarts.
    func handOverNewest(node: String, clock: any WallClock) async throws {
        guard let command, Files.exists(self.directory) else { return }
        let backups = Self.backups(among: try Files.names(in: self.directory), node: node)
        let record = SavedLines(path: "\(self.directory)/.handed-over-\(node)")
        guard let newest = backups.last(where: { $0.seconds <= clock.now().secondsSinceEpoch })?.name,
            record.lines != [newest]
        else { return }
        // timeout(1) ends the command's children, too.
        let limit = ["--kill-after=10", "\(max(self.intervalSeconds, Self.commandSecondsMin))"]
        try await Program.required("timeout").run(
            limit + ["/bin/sh", "-c", command, "sh", "\(self.directory)/\(newest)"]
        )
        try record.write([newest])
    }
}

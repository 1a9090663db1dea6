internal import ArgumentParser
internal import Core
internal import Linux
internal import Logging
internal import Proxy

/// Backups at an interval into a directory, of which the newest stay.
struct BackupSchedule: Hashable, Sendable {
    /// The flags of a control plane that ask for it.
    struct Flags: ParsableArguments {
        @Option(help: "Directory for scheduled backups of this control plane; by default none are made.")
        var backupDir: String?
        @Option(help: "Time between those backups.") var backupInterval = "24h"
        @Option(help: "Number of those backups to keep.") var backupRetention = 7

        func schedule() throws -> BackupSchedule? {
            guard let directory = self.backupDir else { return nil }
            guard directory.hasPrefix("/") else {
                throw BootstrapError(.badOption, "--backup-dir \(directory) is not an absolute path")
            }
            guard let seconds = DurationText.decode(self.backupInterval).map({ $0 / 1_000_000_000 }), seconds > 0 else {
                throw BootstrapError(.badOption, "--backup-interval \(self.backupInterval) is no duration such as 24h")
            }
            guard self.backupRetention > 0 else {
                throw BootstrapError(.badOption, "--backup-retention \(self.backupRetention) would keep no backup")
            }
            return BackupSchedule(directory: directory, intervalSeconds: seconds, retention: self.backupRetention)
        }
    }

    let directory: String
    let intervalSeconds: Int64
    let retention: Int

    var flags: [String: String] {
        [
            "--backup-dir": self.directory, "--backup-interval": "\(self.intervalSeconds)s",
            "--backup-retention": "\(self.retention)",
        ]
    }

    /// The name of a backup in a directory: `martlet-NODE-SECONDS.tar`, with the seconds since the epoch.
    static func fileName(node: String, now: Instant) -> String { "martlet-\(node)-\(now.secondsSinceEpoch).tar" }

    /// A node's backups among the names of files, the oldest first.
    static func backups(among names: [String], node: String) -> [(seconds: Int64, name: String)] {
        let prefix = "martlet-\(node)-"
        return names.filter { $0.hasPrefix(prefix) && $0.hasSuffix(".tar") }
            .compactMap { name in Int64(name.dropFirst(prefix.count).dropLast(4)).map { ($0, name) } }
            .sorted { $0.seconds < $1.seconds }
    }

    /// Makes a backup whenever there is none from the last interval, until cancelled.
    func run(of options: ClusterOptions, clock: any WallClock, logger: Logger) async throws {
        while true {
            try await clock.tick(every: .seconds(min(60, self.intervalSeconds)))
            do {
                try await self.makeIfDue(options, now: clock.now())
            } catch  where !Task.isCancelled {
                logger.error("scheduled backup failed", metadata: [LogKey.error: "\(error)"])
            }
        }
    }

    private func makeIfDue(_ options: ClusterOptions, now: Instant) async throws {
        try Files.makeDirectories(self.directory, mode: 0o700)
        let backups = Self.backups(among: try Files.names(in: self.directory), node: options.nodeName)
        // One from a clock that was ahead holds up none.
        let recent = (now.secondsSinceEpoch - self.intervalSeconds + 1)...now.secondsSinceEpoch
        guard !backups.contains(where: { recent.contains($0.seconds) }) else { return }
        // In a process of its own, whose blocking writes and whose memory are not the API server's.
        try await Program(path: Program.ownPath).run(["backup", self.directory, "--data-dir", options.dataDirectory])
        for old in backups.dropLast(self.retention - 1) { try Files.remove("\(self.directory)/\(old.name)") }
    }
}

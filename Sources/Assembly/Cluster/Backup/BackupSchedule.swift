internal import Core

/// A schedule that writes backups into a directory at an interval, and keeps only the newest ones.
/// `BackupScheduler` follows it.
struct BackupSchedule: Hashable, Sendable {
    /// The prefix of those output lines of `martlet backup` that are copied to the log.
    static let warningPrefix = "Warning: "
    /// The end of the warning about a volume whose data are not on its node.
    static let lostVolumeSuffix = "its node had no data for it"

    let directory: String
    let intervalSeconds: Int64
    let retention: Int
    var includesVolumes = false
    /// The path of the `BackupKey`, if backups are encrypted.
    var keyFile: String?
    /// The shell command that each backup is handed to.
    var command: String?

    /// Says at a node's start why its backups will not be made, and forgets the failures of a schedule that it no
    /// longer has. The node starts in any case, since the cluster can run without backups.
    static func reviewAtStart(for options: ClusterOptions, console: Console) {
        guard let schedule = options.backupSchedule else {
            if options.backups.directory != nil {
                console.line("Note: a worker has only volumes to back up, and does that with --backup-volumes true.")
            }
            return FindingRecord(ClusterLayout(options), .backup).write([])
        }
        do {
            _ = try schedule.keyFile.map(BackupKey.init)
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
}

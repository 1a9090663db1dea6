internal import Core

/// A schedule that writes backups into a directory at an interval, and keeps only the newest ones.
/// `BackupScheduler` follows it.
package struct BackupSchedule: Hashable, Sendable {
    package let directory: String
    package let intervalSeconds: Int64
    package let retention: Int
    package var includesVolumes = false
    /// The path of the `BackupKey`, if backups are encrypted.
    package var keyFile: String?
    /// The shell command that each backup is handed to.
    package var command: String?

    /// The name of a backup in a directory: `martlet-NODE-SECONDS.tar`, with the seconds since the epoch, and with
    /// `.age` after it if it is encrypted.
    package static func fileName(node: String, now: Instant, isEncrypted: Bool) -> String {
        "martlet-\(node)-\(now.secondsSinceEpoch).tar\(isEncrypted ? ".age" : "")"
    }

    /// Picks a node's backups out of a list of file names, and returns them oldest first.
    package static func backups(among names: [String], node: String) -> [(seconds: Int64, name: String)] {
        let prefix = "martlet-\(node)-"
        return names.filter { $0.hasPrefix(prefix) }.compactMap { name -> (seconds: Int64, name: String)? in
            guard let suffix = [".tar", ".tar.age"].first(where: { name.hasSuffix($0) }) else { return nil }
            return Int64(name.dropFirst(prefix.count).dropLast(suffix.count)).map { ($0, name) }
        }.sorted { $0.seconds < $1.seconds }
    }
}

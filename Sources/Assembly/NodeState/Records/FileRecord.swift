internal import Identity
internal import StateFiles

/// A backup or a crash report, with its time in seconds since the epoch.
package struct FileRecord: StateValue, Codable {
    package static let version = 1

    package var time: Int64
    package var path: String
    package var summary: String?
    /// The path of an encrypted backup's key.
    package var keyFile: String?
    /// True if the file is no longer at `path`.
    package var isGone: Bool?

    package init(time: Int64, path: String, summary: String? = nil, keyFile: String? = nil) {
        self.time = time
        self.path = path
        self.summary = summary
        self.keyFile = keyFile
    }

    /// Returns what a remedy names to open the backups that are encrypted with a key file. For a file with only
    /// recipients of age it is a placeholder, since the node does not know where their identities are kept. Blocks.
    package static func opener(forKeyFile path: String) -> String {
        let recipientBytes = 62
        let words = ((try? KeyFile.read(path)) ?? "").split(whereSeparator: \.isWhitespace)
        let hasRecipient = words.contains { $0.hasPrefix("age1") && $0.utf8.count == recipientBytes }
        return hasRecipient && !words.contains { $0.hasPrefix("AGE-SECRET-KEY-") } ? "IDENTITY" : path
    }
}

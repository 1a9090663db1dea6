/// A backup or a crash report, with its time in seconds since the epoch.
package struct FileRecord: Codable, Sendable {
    package var time: Int64
    package var path: String
    package var summary: String?
    /// The path of an encrypted backup's key.
    var keyFile: String?
    /// True if the file is no longer at `path`.
    package var isGone: Bool?

    package init(time: Int64, path: String, summary: String? = nil, keyFile: String? = nil) {
        self.time = time
        self.path = path
        self.summary = summary
        self.keyFile = keyFile
    }
}

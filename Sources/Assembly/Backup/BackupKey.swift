internal import Identity

/// The secret under which backups are encrypted: the line of text in a key file.
package struct BackupKey: Sendable {
    /// The minimum length, which rules out passwords that people think up.
    private static let bytesMin = 32

    let passphrase: String

    /// Reads a key file; the error says how to make one.
    package init(path: String) throws {
        let remedy = "make one with `head -c 32 /dev/urandom | base64`, and keep a copy away from this machine"
        guard let text = try KeyFile.read(path) else {
            throw BootstrapError(.badOption, "the key file \(path) does not exist")
        }
        let lines = text.utf8.split { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") }
        guard lines.count == 1, lines[0].count >= Self.bytesMin else {
            let problem = "the key file \(path) must hold one line of at least \(Self.bytesMin) characters"
            throw BootstrapError(.badOption, "\(problem): \(remedy)")
        }
        self.passphrase = String(decoding: lines[0], as: UTF8.self)
    }
}

internal import Crypto
internal import Identity
internal import Linux
internal import Reporting

/// The keys with which a backup is encrypted or opened. A key file holds recipients and identities of age, each on a
/// line of its own, or one line with a passphrase.
package struct BackupKey: Sendable {
    private enum Source {
        /// The lines of a key file that are not empty.
        case file(path: String, lines: [String])
        /// The random key of one backup.
        case fileKey([UInt8])
    }

    /// The minimum length, which rules out passwords that people think up.
    private static let bytesMin = 32
    private static let keysMax = 100
    /// The length of the shortest recipient, less a few letters that somebody may have lost in copying it.
    private static let recipientBytesMin = 50
    /// Parts of the keys of age's plugins, of PEM, and of SSH: the beginnings of its types in base 64.
    private static let keyMarks = [
        "AGE-SECRET-KEY-", "AGE-PLUGIN-", "-----BEGIN ", "AAAAB3NzaC1", "AAAAC3NzaC1", "AAAAE2VjZHNh", "AAAAGnNrLXNz",
        "AAAAInNrLWVj", "AAAAIHNzaC1l", "AAAAHHNzaC1y", "AAAAKGVjZHNh",
    ]
    private static let remedy =
        "make an identity with `age-keygen` on another machine, and give this one its recipient (age1…), "
        + "or make a passphrase with `head -c 32 /dev/urandom | base64`"

    private let source: Source

    /// Reads a key file; the error says how to make one.
    package init(path: String) throws {
        guard let text = try KeyFile.read(path) else {
            throw BootstrapError(.badOption, "the key file \(path) does not exist")
        }
        let lines = text.utf8.split { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") }
            .map { String(decoding: $0, as: UTF8.self) }
        self.source = .file(path: path, lines: lines)
        // A line that is no key stays usable, since earlier versions took any for a passphrase.
        guard lines.count != 1 || lines[0].utf8.count < Self.bytesMin else { return }
        _ = try self.encryptionKeys()
    }

    /// Creates the key with which the writer of a backup reads it back, even if it has only recipients.
    init(fileKey: SymmetricKey) { self.source = .fileKey(fileKey.withUnsafeBytes { Array($0) }) }

    /// Reads a key file for new backups.
    package static func encrypting(path: String) throws -> BackupKey {
        let key = try BackupKey(path: path)
        _ = try key.encryptionKeys()
        return key
    }

    /// Returns the flags that give another process the same key.
    /// - Throws: `BootstrapError` if its file cannot be read again, as a pipe cannot.
    package func flags() throws -> [String] {
        guard case .file(let path, _) = self.source else { return [] }
        guard let place = Files.realPath(path), Files.kind(of: place) == .file else {
            throw BootstrapError(.badOption, "in a cluster of --nodes, the key file \(path) must be a regular file")
        }
        return ["--key-file", place]
    }

    /// True if it cannot open the backups that it encrypts.
    private var isPublic: Bool {
        let keys = self.ageKeys
        return !keys.isEmpty && keys.allSatisfy { if case .recipient = $0 { true } else { false } }
    }

    private var lines: [String] {
        if case .file(_, let lines) = self.source { lines } else { [] }
    }

    /// The lines without comments, and without the spaces around them.
    private var entries: [String] {
        self.lines.map { $0.split(whereSeparator: \.isWhitespace).joined(separator: " ") }
            .filter { !$0.isEmpty && !$0.hasPrefix("#") }
    }

    private var ageKeys: [AgeKey] { self.entries.prefix(Self.keysMax).compactMap(AgeKey.init) }

    /// The public keys that an earlier version may have taken for the passphrase.
    private var publicPassphrases: [AgeKey] {
        let own = self.lines.count == 1 ? self.lines.filter { Self.hasKey($0) && !$0.contains("AGE-SECRET-KEY-") } : []
        return (own + self.ageKeys.compactMap(\.recipientText)).distinct.map { .passphrase($0) }
    }

    /// Returns the keys to encrypt a new backup to.
    func encryptionKeys() throws -> [AgeKey] {
        guard case .file(let path, let lines) = self.source else { return [] }
        let entries = self.entries
        let keys = self.ageKeys
        if !keys.isEmpty, keys.count == entries.count { return keys }
        let problem: String
        if entries.count > Self.keysMax {
            problem = "has more than \(Self.keysMax) lines"
        } else if lines.contains(where: Self.hasKey) {
            problem =
                "has a line that is neither an X25519 recipient of age nor its identity, and a key is no passphrase"
        } else if lines.count != 1 || lines[0].utf8.count < Self.bytesMin {
            problem = "must hold recipients of age, or one line of at least \(Self.bytesMin) characters"
        } else if lines[0].hasPrefix("# ") {
            problem = "has only a comment"
        } else {
            return [.passphrase(lines[0])]
        }
        throw BootstrapError(.badOption, "the key file \(path) \(problem): \(Self.remedy)")
    }

    /// Returns the key of a file with this header.
    func fileKey(in header: AgeFile.Header) throws -> SymmetricKey {
        if case .fileKey(let bytes) = self.source { return SymmetricKey(data: bytes) }
        let line = self.lines.count == 1 ? [AgeKey.passphrase(self.lines[0])] : []
        if let key = try header.fileKey(unwrappedBy: self.ageKeys + line + self.publicPassphrases) { return key }
        let cause =
            self.isPublic ? "a recipient only encrypts, and its identity decrypts" : "it was encrypted with another key"
        throw BootstrapError(.notPermitted, cause)
    }

    /// Returns a warning if a backup that this key opens has a public key as its passphrase.
    func warning(about path: String) -> String? {
        let header = try? AgeFile.Header(Descriptor(path: path, .readOnly))
        guard (try? header?.fileKey(unwrappedBy: self.publicPassphrases)) != nil else { return nil }
        return "an earlier version has taken a public key for the passphrase of \(path), so whoever knows that key can "
            + "read it. Make a new backup, and treat this one as unencrypted"
    }

    /// True if a line has a key of any known kind in it, even a mistyped one.
    private static func hasKey(_ line: String) -> Bool {
        let words = line.lowercased().split { !$0.isLetter && !$0.isNumber }
        return Self.keyMarks.contains { line.contains($0) }
            || words.contains { $0.hasPrefix("age1") && $0.utf8.count >= Self.recipientBytesMin }
    }
}

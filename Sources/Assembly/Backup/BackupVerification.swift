internal import Linux
package import Reporting

/// The check of a backup's file (`martlet backup verify`), which needs neither a cluster nor root.
package struct BackupVerification {
    private let path: String
    private let keyFile: String?

    /// Takes the path of the archive and that of its key. Nothing is read before `run`.
    package init(path: String, keyFile: String?) {
        self.path = path
        self.keyFile = keyFile
    }

    /// Reads the whole backup, and returns an event that says what it holds, after any warning about its key.
    /// - Throws: `BootstrapError` if any part of it could not be restored.
    package func run() async throws -> [ConsoleEvent] {
        let key = try self.keyFile.map(BackupKey.init)
        // Without a name, the decrypted snapshot cannot outlive an interruption.
        let scratch = "\(CurrentProcess.temporaryDirectory)/martlet-verify-\(UInt64.random(in: 0 ... .max))"
        let snapshot = try Descriptor(path: scratch, [.writeOnly, .create, .exclusive])
        try Files.remove(scratch)
        let file: BackupFile
        do {
            file = try BackupFile(path: self.path, key: key, snapshot: snapshot)
        } catch let error as SyscallError where error.isForLackOfSpace {
            let remedy = "name a directory with room for the store in TMPDIR"
            throw BootstrapError(.file, "\(CurrentProcess.temporaryDirectory) is full: \(remedy)")
        }
        let defects = await file.defects()
        guard defects.isEmpty else {
            throw BootstrapError(.file, "\(self.path) is incomplete: \(defects.joined(separator: "; "))")
        }
        let verdict = "\(self.path) is sound, and holds \(file.summary(countsNoVolumes: true))"
        return [file.keyWarning.map { ConsoleEvent(.warning, $0) }, ConsoleEvent(.text, verdict)].compactMap(\.self)
    }
}

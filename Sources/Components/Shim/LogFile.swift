internal import Linux

/// The log file of a container, shared by its two streams.
///
/// The kubelet rotates a log by renaming it. So before each write the path is compared with the open file, and is
/// reopened if the file has moved; the shim needs no notification. On a full disk whole entries are dropped, because
/// the container must neither stop nor wait for its log, and the next entry must begin on a line of its own.
final class LogFile {
    /// The number of names at the end of the path that must not be links: the pod's directory, the container's, and the
    /// file. An operator may link the directory of all logs to another disk.
    private static let confinedNames = 3

    private let path: String
    private var file: Descriptor?
    private var identity: (device: UInt64, inode: UInt64)?

    /// Opens or creates the file at once, so that a container without output has an empty log.
    init(path: String) throws(SyscallError) {
        self.path = path
        try self.open()
    }

    private func open() throws(SyscallError) {
        // A pod that mounts the logs can put a link in the place of any of them, or a named pipe in the file's.
        let names = self.path.split(separator: "/")
        let start = self.path.hasPrefix("/") ? "/" : "./"
        let logs = try ConfinedDirectory(existing: start + names.dropLast(Self.confinedNames).joined(separator: "/"))
        let confined = names.suffix(Self.confinedNames).joined(separator: "/")
        let file = try logs.open(confined, [.writeOnly, .create, .append, .nonblocking], mode: 0o640)
        self.file = file
        self.identity = Files.identity(of: file)
    }

    /// Appends whole entries.
    func write(_ entries: [UInt8]) {
        guard !entries.isEmpty else { return }
        let named = Files.identity(of: self.path)
        if named?.inode != self.identity?.inode || named?.device != self.identity?.device { try? self.open() }
        guard let file = self.file else { return }
        var written = 0
        do throws(SyscallError) {
            while written < entries.count { written += try file.write(entries[written...]) }
        } catch {
            if written > 0 { try? file.shorten(by: written) }
        }
    }
}

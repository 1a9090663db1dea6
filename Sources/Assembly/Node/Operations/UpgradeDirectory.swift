internal import Glibc
internal import Linux
package import NodeState
internal import Runtime
internal import Supervision

/// The programs that a node has received, and the files through which its processes follow a step. Its calls block.
///
/// Each program has a directory that is named by its digest. Whether a program is provisional ("on trial" in messages)
/// follows from its path, so that no record can contradict it.
package struct UpgradeDirectory: Sendable {
    /// The name in the data directory.
    static let name = "upgrade"

    private let path: String

    package init(_ layout: ClusterLayout) { self.init(dataDirectory: layout.dataDirectory) }

    package init(dataDirectory: String) {
        // The kernel reports the paths of programs with their links resolved.
        self.path = "\(Files.realPath(dataDirectory) ?? dataDirectory)/\(Self.name)"
    }

    private var programs: String { "\(self.path)/programs" }
    private var lockFile: String { "\(self.path)/lock" }
    /// The output of the last step.
    package var log: String { "\(self.path)/log" }
    /// A file that exists while a step waits for the confirmation. Whoever removes it has decided.
    package var unconfirmedMarker: String { "\(self.path)/unconfirmed" }
    /// A file that is made before a step begins, and that the step removes when it ends, with or without success.
    package var unfinishedMarker: String { "\(self.path)/unfinished" }

    /// Returns the path of a program that was received.
    package func program(_ digest: String) -> String { "\(self.programs)/\(digest)/martlet" }

    /// Returns the digest of the program at a path; nil unless it was received.
    func digest(ofReceived program: String) -> String? {
        Files.parent(Files.parent(program)) == self.programs ? Files.parent(program).parts("/").last : nil
    }

    /// Returns the path of the program that starts after a reboot, given that of the running one.
    package func installedPath(of program: String) -> String {
        self.digest(ofReceived: program).flatMap { _ in Files.line("\(Files.parent(program))/installed-path") }
            ?? program
    }

    /// True if a program was received, and is not yet installed.
    package func isProvisional(_ program: String) -> Bool {
        self.digest(ofReceived: program) != nil && !Files.exists("\(Files.parent(program))/kept")
    }

    /// Records that a program has been installed.
    package func noteKept(_ program: String) throws { try Files.replace("\(Files.parent(program))/kept", with: []) }

    /// Returns the lock that each step and each transfer holds; nil if one is at work.
    func lock() throws -> Descriptor? {
        try Files.makeDirectories(self.programs, mode: 0o700)
        let lock = try Descriptor(path: self.lockFile, [.readOnly, .create], mode: 0o600)
        return try lock.lock() ? lock : nil
    }

    /// The processes of a step, which in every version have the lock as their standard input.
    var stepProcesses: [Int32] {
        guard let lock = Files.identity(of: self.lockFile) else { return [] }
        return ProcessTree.all.map(\.pid).filter { pid in
            let input = "/proc/\(pid)/fd/0"
            // The path comes first, since another process's input may be on a share that hangs.
            return Files.linkTarget(input) == self.lockFile && Files.identity(of: input).map { $0 == lock } == true
        }
    }

    /// Makes the directory of a program that is about to arrive, and returns the path of its file.
    func prepare(_ digest: String, besides running: String) throws -> String {
        let directory = Files.parent(self.program(digest))
        let installed = self.installedPath(of: running)
        try self.removeAll(except: running)
        try Files.makeDirectories(directory)
        try Files.replace("\(directory)/installed-path", with: Array(installed.utf8))
        try Self.linkShim(beside: self.program(digest), toThatOf: installed)
        return self.program(digest)
    }

    /// Lets a program find the shim of another. A build that is not packaged has its shim beside it.
    package static func linkShim(beside program: String, toThatOf other: String) throws {
        let shim = RuntimeConfiguration.shimName
        try Files.replaceLink("\(Files.parent(program))/\(shim)", with: "\(Files.parent(other))/\(shim)")
    }

    /// True if the distribution's package manager is in charge of a program.
    package static func isPackaged(_ program: String) -> Bool { program.hasPrefix("/usr/bin/") }

    /// Returns the reason why a program that has passed its trial could not be installed at a path; nil if it could.
    package static func blocker(toInstallingAt path: String) -> String? {
        let isReadOnly = access(Files.parent(path), W_OK) != 0 && errno == EROFS
        return isReadOnly ? "its program \(path) is on a read-only file system" : nil
    }

    /// Removes the programs that do not run, and an `unconfirmedMarker` that was left. It needs the lock.
    func removeAll(except running: String) throws {
        try Files.remove(self.unconfirmedMarker)
        for name in try Files.names(inOptional: self.programs) where name != self.digest(ofReceived: running) {
            try Files.removeTree("\(self.programs)/\(name)")
        }
    }

    /// True if a program was ever sent to this node.
    var exists: Bool { Files.exists(self.path) }
}

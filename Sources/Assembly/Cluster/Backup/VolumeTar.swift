internal import Linux

/// Packs and unpacks volumes with GNU tar. It keeps owners, modes, times, extended attributes, links, holes and names
/// that are not UTF-8, and it follows no link that a running pod puts in its way. Blocking.
enum VolumeTar {
    private static let common = [
        "--file=-", "--numeric-owner", "--xattrs", "--xattrs-include=*", "--warning=none",
    ]
    /// The exit status with which tar says that files changed while it read them.
    private static let changedStatus: Int32 = 1
    /// Matches paths of 4,000 bytes and more. tar can pack those but not unpack them, so one tenant's directories could
    /// make a whole backup useless.
    private static let longPaths = String(repeating: "?", count: 4000) + "*"
    private static let searchMillisecondsMax: Int32 = 3_600_000

    /// Packs items of a `VolumeDirectory`. The closure `read` must read the stream to its end.
    /// - Returns: warnings about what is missing or may be inconsistent.
    static func pack(_ items: [String], in directory: String, read: (Descriptor) throws -> Void) throws -> [String] {
        let exclusion = ["--anchored", "--wildcards", "--wildcards-match-slash", "--exclude=\(Self.longPaths)"]
        let arguments = ["--create", "--format=posix", "--sparse"] + exclusion + Self.common + ["--"] + items
        let hasChanged = try Self.run(arguments, in: directory, isPacking: true, read) == Self.changedStatus
        let cut = try items.filter { try Self.hasLongPaths($0, in: directory) }
        return cut.map { "the volume \($0) has paths of 4000 bytes or more, which were left out" }
            + (hasChanged ? ["files in volumes changed while they were copied"] : [])
    }

    private static func hasLongPaths(_ item: String, in directory: String) throws -> Bool {
        let arguments = [item, "-ignore_readdir_race", "-path", Self.longPaths, "-print", "-quit"]
        let search = Child(path: "/usr/bin/find", arguments: arguments, directory: directory)
        return try !search.run(silenceMilliseconds: Self.searchMillisecondsMax).output.isEmpty
    }

    /// Unpacks some of the items in the stream that `write` sends.
    static func unpack(_ items: [String], in directory: String, write: (Descriptor) throws -> Void) throws {
        let arguments = ["--extract", "--same-owner", "--same-permissions", "--read-full-records"] + Self.common
        // If tar exits early, the write must fail instead of SIGPIPE ending this process.
        Signal.ignore([Signal.pipe])
        _ = try Self.run(arguments + ["--"] + items, in: directory, isPacking: false, write)
    }

    private static func run(
        _ arguments: [String],
        in directory: String,
        isPacking: Bool,
        _ body: (Descriptor) throws -> Void
    ) throws -> Int32 {
        guard let path = ["/usr/bin/tar", "/bin/tar"].first(where: Files.exists) else {
            throw BootstrapError(.process, "volumes need GNU tar: install the package tar")
        }
        var pid: Int32 = 0
        // Each end of the pipe is closed when its last reference goes, which tells the other side.
        func start() throws -> Descriptor {
            let (reading, writing) = try Descriptor.pipe()
            var child = Child(path: path, arguments: arguments, directory: directory)
            child.standard = (isPacking ? nil : reading, isPacking ? writing : nil, try Descriptor(duplicating: 2))
            pid = try child.start()
            return isPacking ? reading : writing
        }
        let outcome = Result { try body(start()) }
        let status = pid == 0 ? 0 : try Child.wait(pid: pid)
        let hasFailed = status > (isPacking ? Self.changedStatus : 0)
        // A broken pipe is the consequence of tar's failure. Any other error is its cause.
        if case .failure(let error) = outcome, isPacking || !hasFailed || !(error is SyscallError) { throw error }
        guard !hasFailed else {
            throw BootstrapError(
                .process,
                "tar failed in \(directory) with status \(status): see its message, and check that disk"
            )
        }
        return status
    }
}

internal import Linux

/// The command line of runc and crun.
struct OCIRuntime: Equatable {
    /// The program's path.
    var program: String
    /// The OCI runtime's state directory, shared by all containers of a namespace.
    var root: String
    /// True if the systemd cgroup driver is used.
    var systemdCgroup = false
    /// True if the container has a user namespace.
    var hasOwnUsers = false

    /// The bundle file that records program and root, for the `delete` command of a later process.
    static let recordName = "runtime"
    private static let hybridControllers = "/sys/fs/cgroup/unified/cgroup.controllers"

    /// True on a node without root to which no cgroup is delegated. Unlike runc, crun has to be told.
    static let lacksCgroups =
        UserNamespace.current != nil && (try? CgroupLayout.current())?.isEmpty == true

    /// Finds the program; a name without a slash is looked up in the usual directories.
    init(_ options: ShimOptions, namespace: String) throws(TaskError) {
        let directory = options.root.isEmpty ? "/run/containerd/runc" : options.root
        self.root = directory + "/" + namespace
        self.systemdCgroup = options.systemdCgroup
        if options.binary.contains("/") {
            self.program = options.binary
            return
        }
        let name = options.binary.isEmpty ? "runc" : options.binary
        guard let found = Program(name)?.path else {
            throw TaskError(.failedPrecondition, "OCI runtime \(name) is not installed")
        }
        self.program = found
    }

    /// Reads the record of a bundle.
    init?(recordIn bundle: String) {
        guard let text = Files.line(bundle + "/" + Self.recordName) else { return nil }
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        guard lines.count >= 2 else { return nil }
        self.program = String(lines[0])
        self.root = String(lines[1])
    }

    /// Writes the record of a bundle.
    func record(in bundle: String) throws(SyscallError) {
        try Files.write(Array("\(self.program)\n\(self.root)".utf8), to: bundle + "/" + Self.recordName, mode: 0o600)
    }

    /// A call of the program, with its own errors going to a file in the bundle.
    func call(_ arguments: [String], bundle: String) -> Child {
        var all = ["--root", self.root, "--log", Self.logPath(bundle), "--log-format", "json"]
        if self.systemdCgroup { all.append("--systemd-cgroup") }
        var child = Child(
            path: self.program,
            arguments: all + arguments,
            environment: ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "GOMAXPROCS=2"],
            directory: bundle
        )
        guard Crun.matches(self.program) else { return child }
        if Self.lacksCgroups { child.arguments.insert("--cgroup-manager=disabled", at: 0) }
        // crun would make such a mount itself, against CVE-2019-5736, and then start a second time.
        child.sealsProgram = true
        // crun 1.8 gives the standard streams to the container's user, even if they are the host's /dev/null.
        child.sealsNull = arguments.first == "exec" || (arguments.first == "create" && self.hasOwnUsers)
        // crun refuses hybrid cgroups if version 2 has any controller, though like runc it would not use it.
        if arguments.first == "create", Files.line(Self.hybridControllers)?.isEmpty == false {
            child.maskedFile = Self.hybridControllers
        }
        return child
    }

    /// The path of the OCI runtime's error log.
    static func logPath(_ bundle: String) -> String { bundle + "/log.json" }

    /// The last error that the program logged, for the message to the caller.
    static func lastError(_ bundle: String) -> String? {
        guard let bytes = try? Files.read(self.logPath(bundle), upTo: 1 << 20) else { return nil }
        return LogMessage.last(in: bytes).map(Self.inRuncsWords)
    }

    /// Returns runc's line for a program that the kernel cannot execute, if the output is crun's record of that.
    static func execFailure(in output: [UInt8]) -> [UInt8]? {
        // On a terminal, crun writes it in red.
        let starts = ["", "\u{1b}[1;31m"].map { $0 + #"{"msg":"exec container process "# }
        guard starts.contains(where: { output.starts(with: $0.utf8) }),
            output.firstIndex(of: UInt8(ascii: "\n")) == output.count - 1, let message = LogMessage.last(in: output)
        else { return nil }
        let parts = message.utf8.split(separator: UInt8(ascii: "`")).map { String(decoding: $0, as: UTF8.self) }
        guard parts.count == 3 else { return nil }
        return Array("exec \(parts[1])\(parts[2].lowercased())\n".utf8)
    }

    /// Rewords crun's errors for a bad command. Clients look for runc's words, to try another shell for example.
    static func inRuncsWords(_ message: String) -> String {
        if ["open executable: Permission denied", "open executable: Operation not permitted"].contains(message) {
            return "unable to start container process: exec: the command is not an executable file: permission denied"
        }
        let parts = message.utf8.split(separator: UInt8(ascii: "`"))
        guard parts.count == 3 else { return message }
        let command = String(decoding: parts[1], as: UTF8.self)
        if [" exists but it is not executable", " is not a regular file"].contains(where: {
            parts[2].starts(with: $0.utf8)
        }) {
            return "unable to start container process: exec: \"\(command)\": permission denied"
        }
        guard parts[0].elementsEqual("executable file ".utf8), parts[2].starts(with: " not found".utf8) else {
            return message
        }
        let isPath = parts[1].contains(UInt8(ascii: "/"))
        let reason = isPath ? "stat \(command): no such file or directory" : "executable file not found in $PATH"
        return "unable to start container process: exec: \"\(command)\": \(reason)"
    }
}

internal import Dispatch
internal import Glibc

/// A system program that asynchronous code runs to its end, in the environment of this process.
///
/// Each run has a thread of its own. It ends when the program exits, even if that leaves processes behind. Cancelling
/// the task kills the program and throws `CancellationError`, which is also how a caller sets a timeout.
package struct Program: Sendable {
    /// Calls a function that blocks on another thread, and returns its result.
    package typealias Runner = @Sendable (@escaping @Sendable () throws -> Child.Outcome) async throws -> Child.Outcome

    /// The search path that systemd gives to services (systemd.exec(5)).
    private static let systemDirectories = [
        "/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin",
    ]
    private static let lineBytesMax = 128 << 10
    private static let graceMilliseconds: Int32 = 5000

    private let name: String
    /// The absolute path of the program's file.
    package let path: String
    /// The variables that it gets beside those of this process, each as `NAME=value`.
    package var variables: [String] = []
    /// The source of the threads. The default has 255 for the whole process, so it is not for programs that may hang.
    package var runner: Runner = { body in
        try await withCheckedThrowingContinuation { continuation in
            DispatchQueue(label: "program").async { continuation.resume(with: Result { try body() }) }
        }
    }

    /// The system's directories, and those of `PATH`. Root may have inherited a user's, and takes only its own of them.
    private static let hostDirectories = {
        let others = UserProgram.directories.filter { !Self.systemDirectories.contains($0) }
        guard getuid() == 0, UserNamespace.current == nil else { return Self.systemDirectories + others }
        return Self.systemDirectories + others.compactMap(Files.realPath).filter { Self.belongsToRoot($0) }
    }()

    /// True if only root can put a program at this path. Others may write to a sticky directory above it.
    private static func belongsToRoot(_ path: String, isAbove: Bool = false) -> Bool {
        guard let status = try? FileStatus(path), status.user == 0,
            status.permissions & 0o022 == 0 || isAbove && status.permissions & 0o1000 != 0
        else { return false }
        return path == "/" || Self.belongsToRoot(Files.parent(path), isAbove: true)
    }

    /// The directories in which programs are searched.
    private static var directories: [String] {
        BundledFiles.searchPath(.fallbackPrograms, host: BundledFiles.searchPath(.programs, host: Self.hostDirectories))
    }

    /// The variables with which a child finds the same programs as this process, each as `NAME=value`.
    package static var searchEnvironment: [String] {
        ["PATH=" + Self.directories.joined(separator: ":")] + (Program("iptables")?.ownEnvironment ?? [])
    }

    /// The path of a POSIX shell.
    package static var shell: String { Program("sh")?.path ?? "/bin/sh" }

    /// The variables without which a bundled iptables would look for its extensions on the host.
    private var ownEnvironment: [String] {
        guard BundledFiles.contains(self.path), let directory = BundledFiles.path(.iptablesExtensions) else {
            return []
        }
        return ["XTABLES_LIBDIR=\(directory)"]
    }

    /// Finds a program.
    /// - Throws: an error that says how to install it.
    package static func required(_ name: String) throws(MissingProgram) -> Program {
        guard let program = Program(name) else { throw MissingProgram(name) }
        return program
    }

    /// Finds the program; nil if it is neither bundled nor installed.
    package init?(_ name: String) {
        guard let directory = Self.directories.first(where: { access("\($0)/\(name)", X_OK) == 0 }) else { return nil }
        self.name = name
        self.path = "\(directory)/\(name)"
    }

    /// The program at an absolute path.
    package init(path: String) {
        self.name = path
        self.path = path
    }

    /// Runs the program and discards its stdout.
    /// - Throws: `ProgramError` if it fails.
    package func run(_ arguments: [String], input: String = "") async throws {
        try self.check(await self.complete(ChildRun(child: self.child(arguments), input: Array(input.utf8))))
    }

    /// Runs the program and returns its stdout, which may have `bytesMax` bytes at most.
    /// - Throws: `ProgramError` if it fails.
    package func output(_ arguments: [String], bytesMax: Int = 64 << 10) async throws -> String {
        let outcome = try await self.outcome(arguments, outputBytesMax: bytesMax)
        try self.check(outcome)
        return String(decoding: outcome.output, as: UTF8.self)
    }

    /// Runs the program and returns its status, stdout and stderr, also if it fails.
    package func outcome(_ arguments: [String], input: String = "", outputBytesMax: Int = 64 << 10) async throws
        -> Child.Outcome
    {
        let run = ChildRun(child: self.child(arguments), input: Array(input.utf8), outputBytesMax: outputBytesMax)
        return try await self.complete(run)
    }

    /// Runs the program in a session of its own and passes each line of its stdout to `onLine`. On cancellation its
    /// whole process group gets SIGTERM, and SIGKILL when the program has exited or five seconds have passed.
    /// - Throws: `ProgramError` if it fails.
    package func follow(_ arguments: [String], onLine: @escaping @Sendable (String) -> Void) async throws {
        var run = ChildRun(child: self.child(arguments), outputBytesMax: Self.lineBytesMax, onLine: onLine)
        run.child.newSession = true
        run.graceMilliseconds = Self.graceMilliseconds
        try self.check(await self.complete(run))
    }

    /// Describes a run of the program, for a caller that starts it itself.
    package func child(_ arguments: [String]) -> Child {
        let environment = self.variables + self.ownEnvironment + CurrentProcess.environment
        return Child(path: self.path, arguments: arguments, environment: environment)
    }

    private func check(_ outcome: Child.Outcome) throws {
        guard outcome.status != 0 else { return }
        let lines = String(decoding: outcome.errors, as: UTF8.self).split(separator: "\n").prefix(5)
        throw ProgramError(program: self.name, status: outcome.status, errorOutput: lines.joined(separator: "; "))
    }

    private func complete(_ run: ChildRun) async throws -> Child.Outcome {
        try Task.checkCancellation()
        let stop = try Descriptor.pipe()
        // A write to a pipe whose other end is closed would raise SIGPIPE.
        defer { withExtendedLifetime(stop) {} }
        do {
            return try await withTaskCancellationHandler {
                try await self.runner { [reading = stop.reading] in try run.complete(at: .exit(stop: reading)) }
            } onCancel: {
                try? stop.writing.writeAll([0])
            }
        } catch {
            try Task.checkCancellation()
            throw error
        }
    }
}

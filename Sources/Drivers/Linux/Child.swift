internal import CLinux

/// A program to start, with its arguments, environment and standard streams.
package struct Child: Sendable {
    /// The program's path.
    package var path: String
    /// The arguments after `argv[0]`, which is `path`.
    package var arguments: [String]
    /// The environment, as `NAME=value` entries.
    package var environment: [String]
    /// The working directory; nil: the parent's.
    package var directory: String?
    /// Standard input, output and error; nil: `/dev/null`. None may be below 3.
    package var standard: (input: Descriptor?, output: Descriptor?, error: Descriptor?)
    /// True if the child leads a new session (setsid(2)).
    package var newSession: Bool
    /// True to give the child all CPUs, and the default priorities and memory policy, instead of this process's.
    package var resetsScheduling = false
    /// True to start the program from a read-only mount of its own. It has no effect before Linux 5.12, or on a script.
    package var sealsProgram = false
    /// True to open `/dev/null` on such a mount, so that the child cannot change its owner through a standard stream.
    package var sealsNull = false
    /// A file directly below a mount point that looks empty to the child, which gets a mount namespace for that.
    package var maskedFile: String?

    package init(
        path: String,
        arguments: [String],
        environment: [String] = [],
        directory: String? = nil,
        standard: (input: Descriptor?, output: Descriptor?, error: Descriptor?) = (nil, nil, nil),
        newSession: Bool = false
    ) {
        self.path = path
        self.arguments = arguments
        self.environment = environment
        self.directory = directory
        self.standard = standard
        self.newSession = newSession
    }

    /// Starts it and returns its process id; a program that cannot be executed is an error here. The caller reaps it.
    package func start() throws(SyscallError) -> Int32 {
        let strings = CStrings()
        var arguments: [UnsafeMutablePointer<CChar>?] = ([self.path] + self.arguments).map { strings.addMutable($0) }
        arguments.append(nil)
        var environment: [UnsafeMutablePointer<CChar>?] = self.environment.map { strings.addMutable($0) }
        environment.append(nil)
        let path = strings.add(self.path)
        let directory = self.directory.map { strings.add($0) }
        let numbers = (
            self.standard.input?.number ?? -1, self.standard.output?.number ?? -1, self.standard.error?.number ?? -1
        )
        let result = arguments.withUnsafeBufferPointer { arguments in
            environment.withUnsafeBufferPointer { environment in
                var request = martlet_spawn()
                request.path = path
                request.arguments = arguments.baseAddress
                request.environment = environment.baseAddress
                request.directory = directory
                request.standard = numbers
                request.new_session = self.newSession ? 1 : 0
                request.resets_scheduling = self.resetsScheduling ? 1 : 0
                request.seals_program = self.sealsProgram ? 1 : 0
                request.seals_null = self.sealsNull ? 1 : 0
                request.masked_mount = self.maskedFile.map { strings.add(Files.parent($0)) }
                request.masked_file = self.maskedFile.map { strings.add($0) }
                return martlet_spawn(&request)
            }
        }
        withExtendedLifetime((strings, self.standard)) {}
        return try checked(result, call: "spawn", object: self.path)
    }

    /// Waits for a child of this process: its exit code, or 128 + the number of the signal that ended it.
    package static func wait(pid: Int32) throws(SyscallError) -> Int32 {
        var status: Int32 = 0
        try checked(martlet_wait(pid, &status), call: "waitpid", object: "\(pid)")
        return status
    }
}

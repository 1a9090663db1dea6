internal import Glibc

/// A program on the user's `PATH`, which shares the terminal with this one. All calls block.
package struct UserProgram: Sendable {
    package let path: String
    /// Variables on top of those of this process.
    package var environment = TextMap<String>()

    /// The directories to search. Relative ones are left out, so that no program runs for lying in the current one.
    package static var directories: [String] {
        (CurrentProcess.environment("PATH") ?? "").parts(":").filter { $0.hasPrefix("/") }.distinct
    }

    /// This program.
    package static var own: UserProgram { UserProgram(path: Program.ownFile) }

    private init(path: String) { self.path = path }

    /// Finds a program by its name or path; nil if there is none.
    package init?(_ name: String) {
        let candidates = name.contains("/") ? [name] : Self.directories.map { "\($0)/\(name)" }
        guard let path = candidates.first(where: { access($0, X_OK) == 0 && Files.kind(of: $0 + "/") != .directory })
        else { return nil }
        self.path = path
    }

    /// Runs the program, and returns its exit status and standard output.
    package func output(_ arguments: [String], sharesInput: Bool = false) throws -> (status: Int32, bytes: [UInt8]) {
        let (pid, pipe) = try self.start(arguments, sharesInput: sharesInput)
        let bytes = try Files.read(pipe, self.path, upTo: 1 << 30)
        return (try Child.wait(pid: pid), bytes)
    }

    /// Runs the program with this process's streams, and returns its exit status.
    package func run(_ arguments: [String]) throws -> Int32 {
        try Child.wait(pid: try self.child(arguments, sharesInput: true, output: Descriptor(duplicating: 1)).start())
    }

    /// Replaces this process with the program, which thereby gets its signals.
    package func replaceProcess(_ arguments: [String]) throws -> Never {
        // The threads of the cooperative pool block signals, and the program would inherit that.
        Signal.unblockAll()
        for variable in self.environment { setenv(variable.key, variable.value, 1) }
        execv(self.path, ([self.path] + arguments).map { strdup($0) } + [nil])
        throw SyscallError(call: "exec", object: self.path, errno: errno)
    }

    private func start(_ arguments: [String], sharesInput: Bool) throws -> (pid: Int32, output: Descriptor) {
        let (reading, writing) = try Descriptor.pipe()
        return (try self.child(arguments, sharesInput: sharesInput, output: writing).start(), reading)
    }

    private func child(_ arguments: [String], sharesInput: Bool, output: Descriptor) throws -> Child {
        let inherited = CurrentProcess.environment.filter { self.environment[$0.cut(at: "=").head] == nil }
        return Child(
            path: self.path,
            arguments: arguments,
            environment: inherited + self.environment.map { "\($0.key)=\($0.value)" },
            standard: (sharesInput ? try Descriptor(duplicating: 0) : nil, output, try Descriptor(duplicating: 2))
        )
    }
}

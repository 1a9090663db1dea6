internal import CLinux
internal import Glibc

/// The calling process.
package enum CurrentProcess {
    /// The process ID.
    package static var id: Int32 { getpid() }

    /// Nanoseconds since the Unix epoch, for programs too small for an injected clock.
    package static var wallClock: Int64 { martlet_wall_clock() }

    /// Forks this process, which must have only one thread. Returns nil in the child and the child's PID in the parent.
    package static func fork() throws(SyscallError) -> Int32? {
        let pid = try checked(martlet_fork(), call: "fork")
        return pid == 0 ? nil : pid
    }

    /// Starts a new session, which detaches the process from its terminal.
    package static func leaveSession() { _ = setsid() }

    /// Points standard input, output and error to a descriptor.
    package static func redirectStandard(to descriptor: Descriptor) {
        for number: Int32 in 0...2 { _ = dup2(descriptor.number, number) }
    }

    /// Sets the calling thread's name (at most 15 bytes). That of the main thread is the one that `ps` shows.
    package static func setName(_ name: String) { _ = martlet_set_name(name) }

    /// The value of an environment variable.
    package static func environment(_ name: String) -> String? { getenv(name).map { String(cString: $0) } }

    /// All of the environment, as `NAME=value`.
    package static var environment: [String] {
        var result: [String] = []
        var next = environ
        while let entry = next.pointee {
            result.append(String(cString: entry))
            next += 1
        }
        return result
    }

    /// True if the process has CAP_SYS_ADMIN, which mounting needs and root lacks in many containers.
    package static var mayMount: Bool {
        let capabilities = ProcessStatus.current.capabilities("CapEff") ?? 0
        return capabilities >> 21 & 1 == 1
    }

    /// The working directory.
    package static var directory: String? {
        guard let text = getcwd(nil, 0) else { return nil }
        defer { free(text) }
        return String(cString: text)
    }

    /// The directory for temporary files, `$TMPDIR` or `/tmp`, as an absolute path without links.
    package static var temporaryDirectory: String {
        guard let path = Self.environment("TMPDIR"), let text = realpath(path, nil) else { return "/tmp" }
        defer { free(text) }
        return String(cString: text)
    }

    /// Exits the process without running exit handlers.
    package static func exit(_ status: Int32) -> Never { _exit(status) }
}

extension Program {
    /// The path of this program, which stays valid when its file is replaced.
    package static var ownPath: String { "/proc/\(getpid())/exe" }

    /// The path by which to start this program again. That is its file, so that the new process gets its name, unless
    /// the file has been replaced.
    package static var ownFile: String {
        Files.linkTarget(Self.ownPath).flatMap { Files.exists($0) ? $0 : nil } ?? Self.ownPath
    }
}

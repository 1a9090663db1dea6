internal import CCrash
internal import Dispatch
internal import Glibc
internal import Linux
internal import Reporting
internal import Systemd

/// Copies of this process, made by fork(2) without exec. They share the program's relocated tables, which are several
/// MiB, start within a millisecond, and run the same build even after an upgrade has replaced its file.
///
/// Threads do not survive a fork, so the caller must never have started one: no task, no dispatch queue, no event loop.
package enum ForkedProcess {
    /// Runs `body` in a new process, which exits with it, and which the kernel kills when this one ends.
    /// - Returns: the PID, for the caller to reap.
    package static func start(_ body: () throws -> Void) throws -> Int32 {
        let parent = getpid()
        if let child = try CurrentProcess.fork() { return child }
        martlet_end_with_parent()
        guard getppid() == parent else { CurrentProcess.exit(EXIT_FAILURE) }
        ServiceNotifier.disown()
        Signal.unblockAll()
        do { try body() } catch { ExitStatus.exit(with: error) }
        CurrentProcess.exit(EXIT_SUCCESS)
    }

    /// Runs asynchronous code in a new process and waits for it, so that this one stays without threads.
    /// - Throws: `ExitStatus` if it failed; it has then printed its error.
    package static func run(_ body: @escaping @Sendable () async throws -> Void) throws {
        // If SIGCHLD were ignored, the child's exit status could not be collected.
        signal(SIGCHLD, SIG_DFL)
        let status = try Child.wait(pid: try Self.start { AsyncMain.run(body) })
        guard status == 0 else { throw ExitStatus(status) }
    }
}

/// The step from a synchronous `main` to Swift concurrency, after which a process has threads.
package enum AsyncMain {
    /// Runs `body` as the rest of the program. Exits with success when it returns, and with its error when it throws.
    package static func run(_ body: @escaping @Sendable () async throws -> Void) -> Never {
        // The bridge from synchronous code: this is the process's root task.
        Task {
            do {
                try await CompilerCheck.run()
                try await body()
            } catch {
                ExitStatus.exit(with: error)
            }
            exit(EXIT_SUCCESS)
        }
        dispatchMain()
    }
}

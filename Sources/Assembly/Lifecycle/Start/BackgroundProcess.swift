internal import Core
internal import Glibc
package import Linux
package import Logging
internal import NodeConfiguration
package import NodeState
package import Reporting
internal import Supervision

/// Starts this program anew in a session of its own, with its output in the log, and follows it until it says that the
/// cluster is ready.
package struct BackgroundProcess {
    /// The number that a listening socket has in the new process.
    private static let listenerDescriptor: Int32 = 4
    /// The number that the `ProcessLock` has in the new process.
    private static let lockDescriptor: Int32 = 5
    private static let pollInterval = Duration.milliseconds(5)

    let layout: ClusterLayout
    let console: Console
    /// The path of the program to start; nil for this program.
    var program: String?
    /// The API server's socket, for the new process to take over.
    package var listener: Descriptor?
    /// The time after which a process that is not ready is killed. Without one, the wait lasts as long as the start
    /// makes progress, and the process goes on trying afterwards.
    package var timeout: Duration?

    package init(layout: ClusterLayout, console: Console, program: String? = nil, timeout: Duration? = nil) {
        self.layout = layout
        self.console = console
        self.program = program
        self.timeout = timeout
    }

    /// - Parameter arguments: those of `martlet up`, without the program's name.
    /// - Returns: the PID of the new process.
    @discardableResult
    package func start(_ arguments: [String]) async throws -> Int32 {
        try NodeProxies(self.layout).save()
        var follower = LogFollower(path: self.layout.logFile, skipsPast: true)
        let (own, other) = try UnixSocket.pair()
        var channel = try StartChannel.Reader(own)
        let child = try self.spawn(arguments, report: other)
        let clock = SystemWallClock()
        let begin = clock.steady()
        var progress = StartProgress(now: begin)
        while true {
            for event in self.show(&follower, &channel) { progress.read(event, now: clock.steady()) }
            if channel.isReady { break }
            var status: Int32 = 0
            if waitpid(child, &status, WNOHANG) == child {
                // Forks that have outlived it would keep the lock.
                kill(-child, SIGKILL)
                self.show(&follower, &channel)
                throw BootstrapError(
                    .process,
                    "the cluster exited during startup: fix the error at the end of its log, and run this command "
                        + "again. Its log is \(self.layout.logFile)"
                )
            }
            if let timeout = self.timeout, clock.steady() - begin >= timeout {
                kill(-child, SIGKILL)
                waitpid(child, &status, 0)
                throw BootstrapError(.notReady, "it was not ready after \(timeout)")
            }
            if self.timeout == nil, progress.isStuck(now: clock.steady(), isBusy: { Self.isMachineBusy }) {
                throw BootstrapError(
                    .notReady,
                    "the node is not ready after \(self.console.elapsed), and waits for \(progress.awaited). "
                        + "Process \(child) goes on trying: \(StartProgress.whereToLook)"
                )
            }
            try await clock.sleep(for: Self.pollInterval)
        }
        self.show(&follower, &channel)
        return child
    }

    /// Prints the node's new events and the other lines of its log, and returns those events.
    @discardableResult
    private func show(_ follower: inout LogFollower, _ channel: inout StartChannel.Reader) -> [ConsoleEvent] {
        // The log is read first and printed last, so that an error comes after the step that has failed with it.
        let entries = follower.newEntries()
        var events = channel.newEvents()
        if self.program != nil {
            // Another program may be of a version that sends no events. Its log has their lines.
            events = entries.filter { $0.component == Console.component }.map { ConsoleEvent(.text, $0.message) }
        }
        events.forEach(self.console.emit)
        for entry in entries where entry.component != Console.component { self.console.line(entry.text) }
        return events
    }

    /// True if more tasks want to run, or wait for a disk, than the machine has processors.
    private static var isMachineBusy: Bool {
        let load = Files.line("/proc/loadavg")?.split(separator: " ").first.flatMap { Double($0) } ?? 0
        return load > Double(sysconf(Int32(_SC_NPROCESSORS_ONLN)))
    }

    /// Starts the process with the socket to report through.
    private func spawn(_ arguments: [String], report: Descriptor) throws -> pid_t {
        var arguments = [self.program ?? CommandLine.arguments.first ?? "martlet"] + arguments
        arguments += ["--ready-descriptor", "\(StartChannel.descriptorNumber)"]
        _ = try LogRotation(path: self.layout.logFile).open()
        // Another program takes the lock itself. If it is broken, its children must not keep its predecessor out.
        let lock = self.program == nil ? try ProcessLock(path: self.layout.pidFile) : nil
        // The copies get numbers above the target numbers, so that no dup2 overwrites one that is still needed.
        let handedOn = [
            (self.listener, Self.listenerDescriptor, "--listener-descriptor"),
            (lock?.descriptor, Self.lockDescriptor, "--lock-descriptor"),
        ].compactMap { descriptor, number, flag in
            descriptor.map { (copy: fcntl($0.number, F_DUPFD_CLOEXEC, Self.lockDescriptor + 1), number, flag) }
        }
        defer { for (copy, _, _) in handedOn { close(copy) } }
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0)
        posix_spawn_file_actions_addopen(
            &actions,
            STDOUT_FILENO,
            self.layout.logFile,
            O_WRONLY | O_CREAT | O_APPEND,
            LogRotation.mode
        )
        posix_spawn_file_actions_adddup2(&actions, STDOUT_FILENO, STDERR_FILENO)
        posix_spawn_file_actions_adddup2(&actions, report.number, StartChannel.descriptorNumber)
        for (copy, number, flag) in handedOn {
            posix_spawn_file_actions_adddup2(&actions, copy, number)
            arguments += [flag, "\(number)"]
        }
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        // 0x80 is POSIX_SPAWN_SETSID, so that closing the terminal does not end the cluster.
        posix_spawnattr_setflags(&attributes, 0x80)
        var pointers: [UnsafeMutablePointer<CChar>?] = arguments.map { strdup($0) }
        defer { for pointer in pointers { free(pointer) } }
        pointers.append(nil)
        var child: pid_t = 0
        let path = self.program ?? Program.ownFile
        let result = posix_spawn(&child, path, &actions, &attributes, pointers, environ)
        guard result == 0 else { throw SyscallError(call: "posix_spawn", object: path, errno: result) }
        try lock?.record(holder: child)
        return child
    }
}

extension ClusterOptions {
    /// Starts a node that a command has set up, and hands it over to the init system.
    package func startInBackground(console: Console, logger: Logger) async throws {
        let process = BackgroundProcess(layout: ClusterLayout(self), console: console)
        try await process.start(self.upArguments(asVerboseAs: CommandLine.arguments))
        try await self.handOverToService(console: console, logger: logger)
    }

    /// Hands a running node over to systemd or OpenRC, if one of them is to run it.
    func handOverToService(console: Console, logger: Logger) async throws {
        try await ServiceUnit(self)?.takeOver(console: console, logger: logger)
        try await OpenRCService(self)?.enable(console: console)
    }
}

extension Descriptor {
    /// Takes over a file descriptor that was handed on, so that no program started from here gets it, too.
    package convenience init(inherited number: Int32, flag: String) throws {
        guard fcntl(number, F_SETFD, FD_CLOEXEC) == 0 else {
            throw BootstrapError(.badOption, "\(flag) \(number) is not open")
        }
        self.init(takingOwnership: number)
    }
}

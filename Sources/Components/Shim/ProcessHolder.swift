internal import Linux

/// The first process of a PID namespace that a pod's containers share. The namespace lives as long as this process,
/// which reaps orphans and can do nothing else.
enum ProcessHolder {
    /// The files in the working directory, which is the pod's: the one that pins the namespace, and the PID file.
    private static let handle = "pid"
    private static let record = "holder.pid"
    /// The holder's readiness message.
    private static let greeting = "ready"

    /// Starts the holder. The caller waits for the greeting, after which stdout is closed.
    static func start(_ arguments: ShimArguments) throws(TaskError) {
        do throws(SyscallError) {
            guard let program = Files.linkTarget("/proc/self/exe") else {
                throw SyscallError(call: "readlink", object: "/proc/self/exe", errno: ErrorNumber.invalid)
            }
            guard let maker = try CurrentProcess.fork() else {
                CurrentProcess.exit(Self.make(program, among: arguments.join))
            }
            guard try Child.wait(pid: maker) == 0, let pid = Files.line(Self.record).flatMap({ Int32($0) }) else {
                throw SyscallError(call: "clone", object: Self.handle, errno: ErrorNumber.invalid)
            }
            do throws(SyscallError) {
                try Files.write([], to: Self.handle, mode: 0o600)
                let mount = Mount(source: "/proc/\(pid)/ns/pid", target: Self.handle, flags: .bind)
                try LinuxSystemCalls().mount(mount)
            } catch {
                try LinuxSystemCalls().kill(pid: pid, signal: Signal.kill)
                throw error
            }
        } catch {
            throw TaskError(.failedPrecondition, error.description)
        }
    }

    /// Joins the pod's namespaces permanently and starts the holder there, because a PID namespace belongs to the user
    /// namespace that it is created in, and only its owner can mount `/proc`. Returns the exit status.
    private static func make(_ program: String, among others: String) -> Int32 {
        do throws(SyscallError) {
            for path in others.split(separator: ":") { try CurrentProcess.join(namespaceAt: String(path)) }
            try CurrentProcess.unshare(.processes)
            guard let pid = try CurrentProcess.fork() else {
                // Containers can see this command line.
                try CurrentProcess.execute(sealed: program, arguments: ["held"])
            }
            try Files.write(Array("\(pid)".utf8), to: Self.record, mode: 0o600)
            return 0
        } catch {
            StandardStream.write(Array("\(error)\n".utf8), to: 2)
            return 1
        }
    }

    /// Acts as the holder: runs until killed.
    static func hold() throws(TaskError) -> Never {
        do throws(SyscallError) {
            CurrentProcess.leaveSession()
            CurrentProcess.setName("martlet-pause")
            let null = try Descriptor(path: "/dev/null", .readWrite)
            try CurrentProcess.confine(over: CurrentProcess.directory ?? ".")
            StandardStream.write(Array(Self.greeting.utf8), to: 1)
            CurrentProcess.redirectStandard(to: null)
        } catch {
            throw TaskError(.failedPrecondition, error.description)
        }
        CurrentProcess.reapForEver()
    }
}

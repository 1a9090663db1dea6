internal import Linux

/// Writes the log of one container that uses a foreign shim, such as containerd's for runc. It reads the named pipes
/// that the shim writes to, in a process of its own that outlives the runtime.
///
/// It exits when both pipes are closed, which the shim does when the container exits.
final class LogCopier {
    private let loop = EventLoop()
    private let hub: AttachHub
    private let pumps: [LogPump]

    /// Opens everything and then forks, so that the pipes have their reader when this returns.
    static func start(_ arguments: ShimArguments.Log) throws(TaskError) {
        do throws(SyscallError) {
            let copier = try LogCopier(arguments)
            guard try CurrentProcess.fork() == nil else { return }
            CurrentProcess.leaveSession()
            CurrentProcess.setName("martlet-log")
            Signal.ignoreBrokenPipes()
            CurrentProcess.redirectStandard(to: try Descriptor(path: "/dev/null", .readWrite))
            try copier.run()
            CurrentProcess.exit(0)
        } catch {
            throw TaskError(.failedPrecondition, error.description)
        }
    }

    private init(_ arguments: ShimArguments.Log) throws(SyscallError) {
        let file = try LogFile(path: arguments.path)
        let hub = try AttachHub(path: arguments.attach, loop: self.loop)
        var pumps: [LogPump] = []
        let pipes = [(arguments.output, LogPump.Stream.output), (arguments.error, .error)]
        for (path, stream) in pipes where !path.isEmpty {
            let source = try Descriptor(path: path, [.readOnly, .nonblocking])
            pumps.append(LogPump(loop: self.loop, source: source, log: file, stream: stream, hub: hub))
        }
        self.hub = hub
        self.pumps = pumps
    }

    private func run() throws(SyscallError) {
        self.hub.didCatchUp = { [unowned self] in for pump in self.pumps { pump.resume() } }
        self.hub.didEnd = { [unowned self] in self.loop.stop() }
        for pump in self.pumps {
            pump.didEnd = { [unowned self] in
                if self.pumps.allSatisfy({ !$0.isOpen }) { self.hub.finish() }
            }
        }
        try self.loop.run()
    }
}

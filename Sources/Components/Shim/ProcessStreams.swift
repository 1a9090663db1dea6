internal import Linux

/// The open streams of one process: the descriptors passed to the OCI runtime, and those that the shim keeps.
///
/// A named pipe is given to the container directly, so that its bytes never pass through the shim. The shim keeps a
/// read end of each output pipe, so that the container's writes block instead of failing while the caller restarts.
/// Only writers keep a pipe from ending, so the caller still sees EOF when the container is done.
final class ProcessStreams {
    private let loop: EventLoop
    private let plan: StreamPlan
    private var input: Descriptor?
    private var output: Descriptor?
    private var error: Descriptor?
    private var held: [Descriptor] = []
    private var inputHold: Descriptor?
    private var pumps: [LogPump] = []
    private var relays: [Relay] = []
    private var inputRelay: Relay?
    private var master: Descriptor?
    private var hub: AttachHub?
    /// The console socket over which the OCI runtime sends the terminal.
    private(set) var console: ConsoleSocket?

    /// Opens everything; nothing stays open when it throws.
    init(_ plan: StreamPlan, loop: EventLoop, consolePath: String) throws(SyscallError) {
        self.loop = loop
        self.plan = plan
        if plan.terminal {
            // A container that cannot be created has an empty log, with a terminal too.
            if case .log(let path, _) = plan.output { _ = try LogFile(path: path) }
            self.console = try ConsoleSocket(path: consolePath)
            return
        }
        if case .fifo(let path) = plan.input { self.input = try self.openInput(path) }
        var log: (path: String, file: LogFile)?
        self.output = try self.openOutput(plan.output, stream: .output, log: &log)
        self.error = try self.openOutput(plan.error, stream: .error, log: &log)
    }

    /// The process's descriptors, for the call that starts it; nil is `/dev/null`.
    var standard: (input: Descriptor?, output: Descriptor?, error: Descriptor?) {
        (self.input, self.output, self.error)
    }

    /// Keeps the output out of the log until `started`. A container's own process writes nothing while it is created.
    func discardOutput() {
        for pump in self.pumps { pump.isDiscarding = true }
    }

    /// Closes the shim's copies of the started process's descriptors, so that only the process keeps its streams open.
    /// With a terminal, receives the master side and begins to copy.
    func started() throws(SyscallError) {
        for pump in self.pumps where pump.isDiscarding {
            pump.drain()
            pump.isDiscarding = false
        }
        self.input = nil
        self.output = nil
        self.error = nil
        guard let console = self.console else { return }
        let master = try console.receive()
        self.console = nil
        try master.setNonblocking(true)
        self.master = master
        switch self.plan.output {
        case .null: break
        case .log(let path, let socket):
            let log = try LogFile(path: path)
            let hub = try self.openHub(socket)
            self.pumps.append(LogPump(loop: self.loop, source: master, log: log, stream: .output, hub: hub))
        case .fifo(let path):
            self.held.append(try Descriptor(path: path, [.readOnly, .nonblocking]))
            let sink = try Descriptor(path: path, [.writeOnly, .nonblocking])
            self.relays.append(Relay(loop: self.loop, source: master, sink: sink))
        }
        if case .fifo(let path) = self.plan.input {
            let source = try self.openInput(path)
            try source.setNonblocking(true)
            self.inputRelay = Relay(loop: self.loop, source: source, sink: master)
        }
    }

    /// Logs the remaining output after the process has exited, and disconnects attached clients once they have it.
    func drain() {
        // A client's input does not pass through the shim, so the process may have answered one that still waits.
        self.hub?.acceptWaiting()
        for pump in self.pumps { pump.drain() }
        for relay in self.relays { relay.drain() }
        self.hub?.finish()
    }

    /// Closes the shim's write end of stdin. The process sees EOF once the caller has closed its end too.
    func closeInput() { self.inputHold = nil }

    /// Sets the terminal's size; without one there is nothing to set.
    func resize(columns: UInt16, rows: UInt16) throws(SyscallError) {
        guard let master = self.master else { return }
        try Terminal.resize(master, columns: columns, rows: rows)
    }

    /// Closes all streams, except the output pipes that the process's descendants still have open. Those are read to
    /// their end, since a program that was left in the background would get SIGPIPE at its next line.
    /// - Returns: the readers of those pipes, which the caller must keep and close.
    func closeAndDiscardLateOutput() -> [Relay] {
        let pipes = self.held
        self.close()
        return pipes.filter { !$0.isHungUp }.map { Relay(loop: self.loop, source: $0, sink: nil) }
    }

    /// Closes all streams.
    func close() {
        for pump in self.pumps { pump.close() }
        for relay in self.relays { relay.close() }
        self.inputRelay?.close()
        self.hub?.finish()
        self.hub = nil
        self.pumps = []
        self.relays = []
        self.inputRelay = nil
        self.held = []
        self.inputHold = nil
        self.master = nil
        self.console = nil
    }

    private func openInput(_ path: String) throws(SyscallError) -> Descriptor {
        // Opened without waiting for a writer; the shim's own writing end keeps the pipe from ending before the caller
        // has attached.
        let source = try Descriptor(path: path, [.readOnly, .nonblocking])
        self.inputHold = try Descriptor(path: path, [.writeOnly, .nonblocking])
        try source.setNonblocking(false)
        return source
    }

    private func openOutput(
        _ target: StreamPlan.Target,
        stream: LogPump.Stream,
        log: inout (path: String, file: LogFile)?
    ) throws(SyscallError) -> Descriptor? {
        switch target {
        case .null:
            return nil
        case .fifo(let path):
            self.held.append(try Descriptor(path: path, [.readOnly, .nonblocking]))
            return try Descriptor(path: path, .writeOnly)
        case .log(let path, let socket):
            let file: LogFile
            if let log, log.path == path { file = log.file } else { file = try LogFile(path: path) }
            log = (path, file)
            let (reading, writing) = try Descriptor.pipe()
            try reading.setNonblocking(true)
            let hub = try self.openHub(socket)
            self.pumps.append(LogPump(loop: self.loop, source: reading, log: file, stream: stream, hub: hub))
            return writing
        }
    }

    /// Returns the hub that both streams share, opening it if necessary; nil if there is no attach socket.
    private func openHub(_ path: String?) throws(SyscallError) -> AttachHub? {
        guard let path else { return nil }
        if let hub = self.hub { return hub }
        let hub = try AttachHub(path: path, loop: self.loop)
        hub.didCatchUp = { [unowned self] in for pump in self.pumps { pump.resume() } }
        self.hub = hub
        return hub
    }
}

extension ProcessStreams {
    /// The socket over which the OCI runtime hands out the terminal it made.
    final class ConsoleSocket {
        /// The socket's relative path for the OCI runtime, which runs in its directory.
        let name: String
        private let path: String
        private let listener: Descriptor

        /// Listens at `path`, replacing a socket that a failed call left. Bundle paths are too long for a socket
        /// address, so both sides name the socket relative to its directory.
        init(path: String) throws(SyscallError) {
            try Files.remove(path)
            self.path = path
            let parent = Files.parent(path)
            self.name = String(path.dropFirst(parent.utf8.count + 1))
            let directory = try Descriptor(path: parent, .readOnly)
            self.listener = try UnixSocket.listen(at: "\(directory.procPath)/\(self.name)", backlog: 1)
        }

        deinit { try? Files.remove(self.path) }

        /// The master side. The runtime has sent it before it exits, so this does not wait.
        func receive() throws(SyscallError) -> Descriptor {
            guard let connection = try UnixSocket.accept(from: self.listener) else {
                throw SyscallError(call: "accept4", object: self.path, errno: ErrorNumber.again)
            }
            return try UnixSocket.receiveDescriptor(from: connection)
        }
    }
}

internal import Core
internal import Linux
internal import NIOCore
internal import RPC
internal import Streams
internal import Synchronization
internal import Transport

/// Exec and attach: a client's streams connected to a process in a running container.
struct ContainerSessions: Sendable {
    let context: RuntimeContext
    let records: RecordStore
    let shims: ShimTable

    // MARK: exec

    /// Runs a command in a running container and returns its output. It is killed after the timeout (0 for none).
    func execSync(_ request: CRI.ExecSyncRequest) async throws -> CRI.ExecSyncResponse {
        guard !request.cmd.isEmpty else { throw RuntimeError(.invalidArgument, "command is empty") }
        let output = CollectedOutput()
        let error = CollectedOutput()
        let command = CRI.ExecRequest {
            $0.containerId = request.containerId
            $0.cmd = request.cmd
        }
        let status = try await self.run(
            command,
            RemoteStreams(output: { output.append($0) }, error: { error.append($0) }),
            timeout: request.timeout > 0 ? .wished(seconds: request.timeout) : nil
        )
        return CRI.ExecSyncResponse {
            $0.stdout = output.bytes
            $0.stderr = error.bytes
            $0.exitCode = status
        }
    }

    /// The container's own process description, with another command.
    private func processDescription(_ command: [String], in id: String, terminal: Bool) throws -> [UInt8] {
        // The rest, above all the seccomp profile, would be decoded for every exec probe.
        struct Part: Decodable { var process: OCISpecification.Process }
        let path = self.context.paths.bundle(id) + "/config.json"
        guard var process = try JSONFile.read(Part.self, at: path)?.process else {
            throw RuntimeError(.notFound, "container \(id) has no configuration")
        }
        process.args = command
        process.terminal = terminal
        if terminal {
            process.env.removeAll { $0.hasPrefix("TERM=") }
            process.env.append("TERM=xterm")
        }
        return try JSONFile.encode(process)
    }

    /// Runs a command on a client's streams to its end. All it wrote is handed over before this returns.
    func exec(_ request: CRI.ExecRequest, _ streams: RemoteStreams) async -> CommandOutcome {
        do {
            let status = try await self.run(request, streams)
            return .exited(status, command: request.cmd)
        } catch let error as GRPCStatus {
            return .failed("error executing command in container: failed to exec in container: \(error.message)")
        } catch {
            return .failed("error executing command in container: \(error)")
        }
    }

    /// Runs a command to its end; after the timeout it is killed. All it wrote is handed over before this returns.
    private func run(_ request: CRI.ExecRequest, _ streams: RemoteStreams, timeout: Duration? = nil) async throws
        -> Int32
    {
        let record = try self.records.runningContainer(request.containerId)
        let process = AddedProcess(
            shim: try await self.shims.find(record.sandboxID),
            containerID: record.id,
            id: RandomID.make()
        )
        let description = try self.processDescription(request.cmd, in: record.id, terminal: request.tty)
        let files = "\(self.context.paths.sandbox(record.sandboxID))/\(process.id)"
        var streams = streams
        // A command would block on a terminal that nobody reads.
        if request.tty, streams.output == nil { streams.output = { _ in } }
        var paths = AddedProcess.Streams(terminal: request.tty)
        if streams.input != nil { paths.input = files + ".in" }
        if streams.output != nil { paths.output = files + ".out" }
        if streams.error != nil { paths.error = files + ".err" }
        let all = [paths.input, paths.output, paths.error].filter { !$0.isEmpty }
        defer { for path in all { try? Files.remove(path) } }
        for path in all { try Files.makeFIFO(path) }
        var pumps: [OutputPump] = []
        let words = ExecFailureWords(command: request.cmd.first ?? "")
        for (path, sink) in [(paths.output, streams.output), (paths.error, streams.error)] {
            guard let sink else { continue }
            pumps.append(try OutputPump(path: path, clock: self.context.clock) { try await sink(words.reword($0)) })
        }
        do {
            try await process.create(description, paths)
            try await Self.start(process)
            let inputs = Task { [streams, paths] in
                await Self.feed(process, through: paths.input, from: streams) { await process.closeInput() }
            }
            defer { inputs.cancel() }
            let status = try await streams.eventLoop.host { [pumps] in
                try await Self.wait(process, draining: pumps, timeout: timeout)
            }
            await process.delete()
            return status
        } catch {
            // The task is unstructured on purpose: a cancelled caller must not leave the command running.
            await Task {
                _ = await process.end()
                await process.delete()
            }.value
            throw error
        }
    }

    private static func start(_ process: AddedProcess) async throws {
        do {
            try await process.start()
        } catch let error as GRPCStatus {
            throw GRPCStatus(error.code, "failed to start exec \"\(process.id)\": \(error.message): unknown")
        }
    }

    /// Waits until the process has ended and all it wrote was handed over.
    private static func wait(
        _ process: AddedProcess,
        draining pumps: [OutputPump],
        timeout: Duration?
    ) async throws -> Int32 {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for pump in pumps { group.addTask { await pump.run() } }
            let status = try await Self.status(of: process, within: timeout)
            await withTaskGroup(of: Void.self) { endings in
                for pump in pumps { endings.addTask { await pump.windDown() } }
                while (try? await group.next()) != nil {}
                endings.cancelAll()
            }
            return status
        }
    }

    private static func status(of process: AddedProcess, within timeout: Duration?) async throws -> Int32 {
        do {
            return try await process.wait(timeout: timeout)
        } catch let error as GRPCStatus where error.code == .deadlineExceeded {
            // If the shim was starved or suspended, the command may have exited in time.
            if let status = await process.end() { return status }
            let seconds = timeout?.components.seconds ?? 0
            throw RuntimeError(.deadlineExceeded, "command timed out after \(seconds) s")
        }
    }

    /// Forwards the client's stdin and terminal sizes to the process, until the client's streams end.
    /// - Parameter inputDidEnd: called when the client's stdin has ended, unless the task was cancelled.
    private static func feed(
        _ process: AddedProcess,
        through path: String,
        from streams: RemoteStreams,
        inputDidEnd: @escaping @Sendable () async -> Void
    ) async {
        await withTaskGroup(of: Void.self) { group in
            if let resize = streams.resize {
                group.addTask {
                    await TerminalSize.forEach(in: resize) { size in
                        await process.resize(columns: size.width, rows: size.height)
                    }
                }
            }
            if let input = streams.input {
                group.addTask {
                    await streams.eventLoop.host { await Self.copy(input, toPipe: path) }
                    if !Task.isCancelled { await inputDidEnd() }
                }
            }
        }
    }

    /// Copies a client's input to a named pipe until either side closes.
    private static func copy(_ input: BytePipe, toPipe path: String) async {
        if let channel = try? await PipeChannels.writing(path) {
            try? await PipeChannels.copy(input, to: channel)
            try? await channel.close().get()
        }
        // Further input is discarded, so that it does not block the connection.
        input.cancel()
    }

    // MARK: attach

    /// The time for which output is still delivered after a client's input has ended, so that it sees the answer.
    private static let lingerTime = Duration.seconds(1)

    /// Connects a client to a running container's first process, until that ends. The end of the client's input ends
    /// the session too, unless it closes the container's stdin.
    func attach(_ request: CRI.AttachRequest, _ streams: RemoteStreams) async -> CommandOutcome {
        do {
            let record = try self.records.runningContainer(request.containerId)
            let shim = try await self.shims.find(record.sandboxID)
            let process = AddedProcess(shim: shim, containerID: record.id, id: "")
            let socket = try UnixSocket.connect(to: self.context.paths.attachSocket(record.id))
            try socket.setNonblocking(true)
            let output = Task { try await streams.eventLoop.host { try await Self.deliver(socket, streams) } }
            let inputs = Task { await self.feed(process, of: record, from: streams) { output.cancel() } }
            defer { inputs.cancel() }
            try await withTaskCancellationHandler {
                try await output.value
            } onCancel: {
                output.cancel()
            }
            return .detached
        } catch is CancellationError {
            return .detached
        } catch {
            return .failed("error attaching to container: \(error)")
        }
    }

    /// Forwards the shim's frames to the client. A frame is a stream byte, a four-byte length, and the output.
    private static func deliver(_ socket: Descriptor, _ streams: RemoteStreams) async throws {
        var frames = AttachFrames()
        try await PipeChannels.socket(socket).executeThenClose { inbound in
            for try await bytes in inbound {
                for (stream, output) in frames.receive(bytes) {
                    do {
                        try await (stream == 2 ? streams.error : streams.output)?(output)
                    } catch {
                        // The client is gone, so the connection to the shim is closed too.
                        return
                    }
                }
            }
        }
    }

    private func feed(
        _ process: AddedProcess,
        of record: ContainerRecord,
        from streams: RemoteStreams,
        detach: @escaping @Sendable () -> Void
    ) async {
        let config = record.config
        await Self.feed(process, through: self.context.paths.inputPipe(record.id), from: streams) {
            guard config.stdin else { return }
            // With `stdinOnce`, the container's stdin closes when the first client's does.
            if config.stdinOnce, !config.tty { return await process.closeInput() }
            try? await self.context.clock.sleep(for: Self.lingerTime)
            detach()
        }
    }
}

extension ContainerSessions {
    /// Parses the frames that a shim sends to attached clients.
    struct AttachFrames {
        private static let headBytes = 5

        private var pending = ByteBuffer()

        /// The whole frames that there are now, each with the number of its stream.
        mutating func receive(_ bytes: ByteBuffer) -> [(stream: UInt8, ByteBuffer)] {
            self.pending.receive(bytes)
            var frames: [(stream: UInt8, ByteBuffer)] = []
            while let frame = self.next() { frames.append(frame) }
            self.pending.keepOnlyUnread()
            return frames
        }

        private mutating func next() -> (stream: UInt8, ByteBuffer)? {
            let start = self.pending.readerIndex
            guard let stream: UInt8 = self.pending.getInteger(at: start),
                let length: UInt32 = self.pending.getInteger(at: start + 1),
                let output = self.pending.getSlice(at: start + Self.headBytes, length: Int(length))
            else { return nil }
            self.pending.moveReaderIndex(forwardBy: Self.headBytes + Int(length))
            return (stream, output)
        }
    }
}

/// A command's captured output. Beyond the limit the command keeps running and the rest is dropped. State: `Mutex`.
final class CollectedOutput: Sendable {
    /// The output limit, the same as in other runtimes.
    private static let bytesMax = 16 << 20

    private let collected = Mutex<[UInt8]>([])

    var bytes: [UInt8] { self.collected.withLock { $0 } }

    func append(_ more: ByteBuffer) {
        self.collected.withLock { $0.append(contentsOf: more.readableBytesView.prefix(Self.bytesMax - $0.count)) }
    }
}

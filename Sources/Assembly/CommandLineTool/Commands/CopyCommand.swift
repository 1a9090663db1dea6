internal import Archives
internal import ArgumentParser
internal import ClientSession
internal import Dispatch
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import NIOCore
internal import Synchronization

/// `mctl cp SOURCE DESTINATION`, of which one is in a pod: a tar through `exec`.
struct CopyCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "cp",
        abstract: "Transfer a file or a directory between this machine and a container."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @Argument(help: "[[NAMESPACE/]POD:]PATH, from and to") var specs: [String] = []
    @Option(name: [.short, .long], help: "The container; default: the pod's default or first one.")
    var container: String?
    @Flag(name: .long, help: "Do not preserve ownership and permissions in the container.")
    var noPreserve = false
    @Option(name: .long, help: "Number of times to resume a copy from a container; negative: no limit.")
    var retries = 0

    func run(_ session: Session) async throws {
        guard self.specs.count == 2 else { throw CommandError("source and destination are required") }
        let source = try FileSpec(self.specs[0])
        let destination = try FileSpec(self.specs[1])
        guard !source.isRemote || !destination.isRemote else {
            throw CommandError("one of src or dest must be a local file specification")
        }
        guard !source.path.isEmpty, !destination.path.isEmpty else { throw CommandError("filepath can not be empty") }
        if source.isRemote {
            try await self.receive(source, to: destination.path, session)
        } else if destination.isRemote {
            try await self.send(source.path, to: destination, session)
        } else {
            throw CommandError("one of src or dest must be a remote file specification")
        }
    }

    // MARK: To a pod

    private func send(_ path: String, to destination: FileSpec, _ session: Session) async throws {
        guard Files.exists(path) else { throw CommandError("\(path) doesn't exist in local filesystem") }
        var target = destination.path
        if await self.isDirectory(destination, session) { target = SlashPath.join(target, SlashPath.base(path)) }
        target = SlashPath.clean(target)
        var command = ["tar"]
        if self.noPreserve { command += ["--no-same-permissions", "--no-same-owner"] }
        command += ["-xmf", "-", "-C", SlashPath.directory(target)]
        let (reading, writing) = try PipeEnd.pair()
        guard let source = reading.take() else { return }
        let sender = TreeSender(SlashPath.clean(path), as: SlashPath.base(target))
        let terminal = session.terminal
        var remote = RemoteCommandClient { terminal.write(Array($0.readableBytesView)) }
        remote.error = { terminal.writeError(Array($0.readableBytesView)) }
        remote.input = try InputReader(source)
        async let sent: Void = BlockingThread.run { try writing.spend(sender.send) }
        var failure: (any Error)?
        do {
            try await self.execute(command, in: destination, remote: remote, hasInput: true, session: session)
        } catch {
            failure = error
        }
        // The pipe's writer must not wait for a reader that is gone.
        sender.stop()
        try await BlockingThread.run { try PipeEnd.drain(source) }
        do {
            try await sent
        } catch {
            // If the remote command ended before reading everything, its own error takes precedence.
            if failure == nil, !(error is CancellationError) { throw error }
        }
        if let failure { throw failure }
    }

    private func isDirectory(_ spec: FileSpec, _ session: Session) async -> Bool {
        var quiet = session
        quiet.terminal = SilentTerminal()
        var remote = RemoteCommandClient { _ in }
        remote.error = { _ in }
        do {
            try await self.execute(
                ["test", "-d", spec.path],
                in: spec,
                remote: remote,
                hasInput: false,
                session: quiet
            )
            return true
        } catch {
            return false
        }
    }

    // MARK: From a pod

    private func receive(_ source: FileSpec, to destination: String, _ session: Session) async throws {
        let (reading, sink) = try PipeEnd.pair()
        let stripped = String(source.path.drop { $0 == "/" })
        let receiver = TreeReceiver(
            prefix: SlashPath.withoutShortcuts(SlashPath.clean(stripped)),
            destination: destination,
            source: source,
            terminal: session.terminal
        )
        async let received: Void = receiver.receive(from: reading)
        var failure: (any Error)?
        do {
            try await self.execute(source, to: sink, session)
        } catch {
            failure = error
        }
        sink.close()
        do {
            try await received
        } catch let error as ArchiveError {
            throw failure ?? error
        }
        if let failure { throw failure }
    }

    /// Runs tar in the pod, and resumes at the same offset if the connection breaks.
    private func execute(_ source: FileSpec, to sink: PipeEnd, _ session: Session) async throws {
        let progress = CopyProgress()
        let terminal = session.terminal
        var attempt = 0
        while true {
            var command = ["tar", "cf", "-", source.path]
            if self.retries != 0 {
                command = ["sh", "-c", "tar cf - \(source.path) | tail -c+\(progress.next)"]
            }
            var remote = RemoteCommandClient { bytes in
                try sink.write(bytes)
                progress.add(bytes.readableBytes)
            }
            // kubectl prints tar's error output on standard output.
            remote.error = { terminal.write(Array($0.readableBytesView)) }
            var session = session
            session.terminal = MergedTerminal(terminal: terminal)
            do {
                return try await self.execute(command, in: source, remote: remote, hasInput: false, session: session)
            } catch let error as BrokenStream {
                guard self.retries < 0 || attempt < self.retries else { throw CommandError(error.message) }
                attempt += 1
                terminal.write("Resuming copy at \(progress.count) bytes, retry \(attempt)/\(self.retries)\n")
            }
        }
    }

    private func execute(
        _ command: [String],
        in spec: FileSpec,
        remote: RemoteCommandClient,
        hasInput: Bool,
        session: Session
    ) async throws {
        let namespace = spec.namespace ?? session.namespace
        let pod: CoreV1.Pod = try await session.client.get(namespace: namespace, name: spec.pod ?? "")
        let execution = try PodExecution(pod: pod, container: self.container, command: command, session: session)
        try await remote.run(execution.request(hasInput: hasInput), session)
    }
}

extension CopyCommand {
    /// Work that blocks, away from the threads that tasks run on.
    private enum BlockingThread {
        static func run<Result: Sendable>(_ work: @escaping @Sendable () throws -> Result) async throws -> Result {
            try await withCheckedThrowingContinuation { continuation in
                DispatchQueue.global().async { continuation.resume(with: Swift.Result { try work() }) }
            }
        }
    }
}

extension CopyCommand {
    /// The number of bytes of a copy received so far.
    private final class CopyProgress: Sendable {
        private let bytes = Mutex(0)

        var count: Int { self.bytes.withLock { $0 } }
        /// The first byte that is still to come, counted from one.
        var next: Int { self.count + 1 }

        func add(_ count: Int) { self.bytes.withLock { $0 += count } }
    }
}

/// Shows nothing.
private struct SilentTerminal: OutputStreams {
    func write(_ bytes: [UInt8]) {}
    func writeError(_ bytes: [UInt8]) {}
}

/// Writes errors to standard output.
private struct MergedTerminal: OutputStreams {
    var terminal: any OutputStreams

    func write(_ bytes: [UInt8]) { self.terminal.write(bytes) }
    func writeError(_ bytes: [UInt8]) { self.terminal.write(bytes) }
}

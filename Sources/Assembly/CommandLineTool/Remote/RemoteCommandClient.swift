internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import NIOCore
internal import Signals

/// A command in a container, or a client attached to one: bytes in and out until it ends.
struct RemoteCommandClient: Sendable {
    typealias Sink = @Sendable (ByteBuffer) async throws -> Void

    /// The command's standard input; nil: none.
    var input: InputReader?
    var output: Sink
    /// The sink for standard error; nil on a terminal, where both outputs are merged.
    var error: Sink?
    /// The terminal sizes to send at the start, in order; later resizes follow. Empty if no terminal is tracked.
    var sizes: [Terminal.Size] = []

    /// Runs the command to its end.
    ///
    /// - Throws: `CommandError` with the exit code of a failed command, or `BrokenStream`.
    func run(_ request: APIRequest, _ session: Session) async throws {
        do {
            let process = try await PodProcess(request, client: session.client)
            let code = try await withThrowingTaskGroup(of: Void.self) { group in
                // Errors of sending are ignored, because receiving fails too and reports them.
                if let input = self.input { group.addTask { try? await Self.send(input, to: process) } }
                if !self.sizes.isEmpty { group.addTask { try? await self.resize(process) } }
                defer { group.cancelAll() }
                return try await process.wait(
                    output: { try await self.output(ByteBuffer(bytes: $0)) },
                    error: { try await self.error?(ByteBuffer(bytes: $0)) }
                )
            }
            guard code != 0 else { return }
            throw CommandError("command terminated with exit code \(code)", exitCode: Int32(code), prefix: "")
        } catch let error as ClientError {
            switch error.code {
            case .cannotUpgrade: throw CommandError("unable to upgrade connection: \(error.message)")
            case .interrupted: throw BrokenStream()
            default: throw CommandError(wording: error)
            }
        }
    }

    private static func send(_ input: InputReader, to process: PodProcess) async throws {
        while let bytes = await input.next() { try await process.write(bytes.readableBytesView) }
        if !Task.isCancelled { try await process.closeInput() }
    }

    private func resize(_ process: PodProcess) async throws {
        let changes = await SignalTrap.stream(of: Signal.windowChange)
        for size in self.sizes { try await process.resize(columns: Int(size.columns), rows: Int(size.rows)) }
        for await _ in changes {
            guard let size = Terminal.size(of: LocalStreams.output) else { return }
            try await process.resize(columns: Int(size.columns), rows: Int(size.rows))
        }
    }
}

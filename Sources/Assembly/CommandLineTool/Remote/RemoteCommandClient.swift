internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import NIOCore
internal import Signals
internal import Streams
internal import Transport

/// A command in a container, or a client attached to one: bytes in and out until it ends.
struct RemoteCommandClient: Sendable {
    typealias Sink = @Sendable (ByteBuffer) async throws -> Void

    private static let subprotocols = [ChannelProtocol(version: 5).name, ChannelProtocol(version: 4).name]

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
        let connection: UpgradedConnection
        do {
            connection = try await session.client.upgrade(request, subprotocols: Self.subprotocols)
        } catch let error as ClientError where error.code == .cannotUpgrade {
            throw CommandError("unable to upgrade connection: \(error.message)")
        }
        guard let channels = ChannelProtocol(name: connection.subprotocol) else {
            throw CommandError("unable to upgrade connection: unknown protocol \(connection.subprotocol)")
        }
        let socket = connection.socket
        let status = try await withThrowingTaskGroup(of: Void.self) { group in
            if let input = self.input {
                group.addTask { await Self.send(input, to: socket, channels) }
            }
            if !self.sizes.isEmpty {
                group.addTask { await self.resize(socket, channels) }
            }
            let status = try await self.receive(socket, channels)
            await socket.close()
            group.cancelAll()
            return status
        }
        try RemoteStatus.check(status)
    }

    /// Sends all input, and then closes the channel. Errors are ignored, because receiving fails too and reports them.
    private static func send(
        _ input: InputReader,
        to socket: WebSocketConnection,
        _ channels: ChannelProtocol
    ) async {
        let channel = ChannelProtocol.Channel.input.rawValue
        while let bytes = await input.next() {
            let frame = channels.encode(channel: channel, bytes, mask: socket.mask)
            guard (try? await socket.send(frame)) != nil else { return }
        }
        guard !Task.isCancelled, let end = channels.encodeClose(of: channel, mask: socket.mask) else { return }
        try? await socket.send(end)
    }

    private func resize(_ socket: WebSocketConnection, _ channels: ChannelProtocol) async {
        let changes = await SignalTrap.stream(of: Signal.windowChange)
        for size in self.sizes { await Self.tell(size, to: socket, channels: channels) }
        for await _ in changes {
            guard let size = Terminal.size(of: LocalStreams.output) else { return }
            await Self.tell(size, to: socket, channels: channels)
        }
    }

    private static func tell(
        _ size: Terminal.Size,
        to socket: WebSocketConnection,
        channels: ChannelProtocol
    ) async {
        let text = ByteBuffer(string: "{\"Width\":\(size.columns),\"Height\":\(size.rows)}\n")
        let channel = ChannelProtocol.Channel.resize.rawValue
        try? await socket.send(channels.encode(channel: channel, text, mask: socket.mask))
    }

    /// Dispatches the incoming channels until the peer closes, and returns the command's exit status.
    private func receive(_ socket: WebSocketConnection, _ channels: ChannelProtocol) async throws -> ByteBuffer {
        var decoder = ChannelDecoder(channels)
        var status = ByteBuffer()
        do {
            while let piece = try await socket.next() {
                switch try decoder.receive(piece.bytes, begins: piece.begins, ends: piece.ends) {
                case .data(ChannelProtocol.Channel.output.rawValue, let bytes): try await self.output(bytes)
                case .data(ChannelProtocol.Channel.error.rawValue, let bytes): try await self.error?(bytes)
                case .data(ChannelProtocol.Channel.status.rawValue, let bytes): status.writeImmutableBuffer(bytes)
                case .data, .closed, nil: break
                }
            }
        } catch is TransportError {
            // A broken connection is reported below.
        }
        guard socket.isClosed || status.readableBytes > 0 else { throw BrokenStream() }
        return status
    }
}

extension RemoteCommandClient {
    /// The exit status of a remote command, as sent by the server: a `Status` in JSON.
    private enum RemoteStatus {
        private static let nonZeroExitCode: MetaV1.StatusReason = "NonZeroExitCode"
        private static let exitCodeCause: MetaV1.CauseType = "ExitCode"

        /// Throws `CommandError` in kubectl's wording unless the status is a success. An empty status counts as
        /// success.
        static func check(_ text: ByteBuffer) throws {
            guard text.readableBytes > 0 else { return }
            let status: MetaV1.Status
            do {
                status = try MetaV1.Status(json: Array(text.readableBytesView))
            } catch {
                throw CommandError("error stream protocol error: \(error) in \"\(String(buffer: text))\"")
            }
            switch status.status {
            case "Success": return
            case "Failure": throw self.failure(status)
            default: throw CommandError("error stream protocol error: unknown error")
            }
        }

        private static func failure(_ status: MetaV1.Status) -> CommandError {
            guard status.reason == self.nonZeroExitCode else { return CommandError(status.message) }
            guard let details = status.details else {
                return CommandError("error stream protocol error: details must be set")
            }
            guard let cause = details.causes.first(where: { $0.reason == self.exitCodeCause }) else {
                return CommandError("error stream protocol error: no \(self.exitCodeCause) cause given")
            }
            guard let code = UInt8(cause.message) else {
                return CommandError("error stream protocol error: invalid exit code value \"\(cause.message)\"")
            }
            return CommandError("command terminated with exit code \(code)", exitCode: Int32(code), prefix: "")
        }
    }
}

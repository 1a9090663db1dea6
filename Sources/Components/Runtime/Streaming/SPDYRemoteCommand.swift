internal import Core
internal import NIOCore
internal import Streams
internal import Transport

/// Exec and attach over SPDY: one stream for each standard stream, one for the outcome, one for the terminal's size.
struct SPDYRemoteCommand: Sendable {
    /// The timeout for a client to create its streams.
    private static let streamCreationTimeout = Duration.seconds(30)

    /// The remote command protocol's version. Version 3 added terminal sizes, and 4 a `Status` as the outcome.
    let version: Int
    let options: StreamTicket.Options
    let command: RemoteCommand
    let clock: any WallClock

    private var expected: Set<String> {
        var names: Set<String> = ["error"]
        if self.options.input { names.insert("stdin") }
        if self.options.output { names.insert("stdout") }
        if self.options.error { names.insert("stderr") }
        if self.options.terminal, self.version >= 3 { names.insert("resize") }
        return names
    }

    func run(_ connection: SPDYConnection) async {
        await withTaskGroup(of: Void.self) { group in
            group.addTask { await connection.run() }
            if let streams = await self.collect(connection) {
                await self.run(streams)
            }
            connection.close()
            await group.waitForAll()
        }
    }

    /// The streams by type, once all are there; nil when the client goes away or takes too long.
    private func collect(_ connection: SPDYConnection) async -> [String: SPDYStream]? {
        try? await self.clock.withTimeout(Self.streamCreationTimeout) {
            var streams: [String: SPDYStream] = [:]
            for await stream in connection.incoming {
                guard let type = stream.headers["streamtype"], self.expected.contains(type), streams[type] == nil else {
                    await stream.reset()
                    continue
                }
                streams[type] = stream
                if streams.count == self.expected.count { return streams }
            }
            throw CancellationError()
        }
    }

    private func run(_ streams: [String: SPDYStream]) async {
        // Nothing is read from these.
        for name in ["error", "stdout", "stderr"] { streams[name]?.input.cancel() }
        var remote = RemoteStreams(input: streams["stdin"]?.input, resize: streams["resize"]?.input)
        if let stream = streams["stdout"] { remote.output = { try await stream.write($0) } }
        if let stream = streams["stderr"] { remote.error = { try await stream.write($0) } }
        guard let outcome = await self.command.run(remote) else { return }
        let text = self.version >= 4 ? (try? outcome.status()) ?? [] : Array((outcome.plainText ?? "").utf8)
        if !text.isEmpty { try? await streams["error"]?.write(ByteBuffer(bytes: text)) }
        for name in streams.keys.sorted() { await streams[name]?.finish() }
    }
}

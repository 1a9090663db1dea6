internal import Dispatch
internal import Linux

/// The source of shutdowns where there is no logind, as in a container.
///
/// A connection to this Unix socket announces a shutdown, and gets one byte when the pods have stopped. If it is closed
/// while the kubelet still runs, the shutdown is called off.
struct ShutdownSocket: ShutdownSource {
    let path: String

    func follow(_ handle: @escaping @Sendable (Bool) async -> Void) async throws {
        try Files.makeRestricted(Files.parent(self.path))
        try Files.remove(self.path)
        let listener = try UnixSocket.listen(at: self.path)
        try listener.setNonblocking(true)
        while true {
            try await Self.waitUntilReadable(listener)
            guard let connection = try UnixSocket.accept(from: listener) else { continue }
            await handle(true)
            // If the other side has gone, the shutdown is called off below.
            try? connection.writeAll([0])
            try await Self.waitUntilReadable(connection)
            await handle(false)
        }
    }

    private static func waitUntilReadable(_ socket: Descriptor) async throws {
        let (events, feed) = AsyncStream.makeStream(of: Void.self)
        let source = DispatchSource.makeReadSource(fileDescriptor: socket.number)
        source.setEventHandler { feed.finish() }
        source.setCancelHandler { withExtendedLifetime(socket) {} }
        source.activate()
        defer { source.cancel() }
        for await _ in events {}
        try Task.checkCancellation()
    }
}

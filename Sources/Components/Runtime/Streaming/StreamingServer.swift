internal import Core
internal import Logging
internal import NIOCore
internal import Streams
internal import Synchronization
internal import Transport

/// The streaming server for exec, attach and port-forward, on the loopback address. The CRI hands out single-use URLs
/// that are valid for a minute; holding one grants access.
final class StreamingServer: Sendable {
    private let server: HTTPServer
    private let tickets: StreamTickets
    private let port = Mutex<Int?>(nil)

    init(engine: RuntimeEngine, logger: Logger) throws {
        let tickets = StreamTickets(clock: engine.context.clock)
        self.tickets = tickets
        self.server = try HTTPServer(
            addresses: [.tcp(host: "127.0.0.1", port: 0)],
            logger: logger,
            handler: StreamingHandler(engine: engine, tickets: tickets)
        )
    }

    /// Begins to listen, on a port of the system's choice.
    func bind() async throws {
        for case .tcp(_, let port) in try await self.server.bind() { self.port.withLock { $0 = port } }
    }

    func run() async throws { try await self.server.run() }

    /// The URL for a ticket.
    func url(for ticket: StreamTicket) throws -> String {
        try ticket.validate()
        guard let port = self.port.withLock({ $0 }) else {
            throw RuntimeError(.unavailable, "the streaming server is not listening yet")
        }
        return "http://127.0.0.1:\(port)/\(ticket.name)/\(try self.tickets.add(ticket))"
    }
}

internal import NIOCore
internal import Streams
internal import Transport

/// Negotiates a streaming protocol with a client, and serves the request that its ticket authorizes.
struct StreamingHandler: HTTPHandler {
    let engine: RuntimeEngine
    let tickets: StreamTickets

    func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
        let path = request.head.path.prefix { $0 != "?" }.split(separator: "/").map(String.init)
        do {
            guard path.count == 2, let ticket = self.tickets.take(path[1]), ticket.name == path[0] else {
                throw StreamUpgrade.HandshakeError(status: 404, message: "404 page not found")
            }
            request.connection?.didAuthenticate()
            try await response.eventLoop.host { try await self.serve(ticket, request: request, response: response) }
        } catch let error as StreamUpgrade.HandshakeError {
            var headers = error.headers
            headers.set("content-type", "text/plain; charset=utf-8")
            let body = ByteBuffer(string: error.message + "\n")
            try? await response.respond(status: error.status, headers: headers, body: body)
        } catch {
            response.reset()
        }
    }

    private func serve(
        _ ticket: StreamTicket,
        request: HTTPServerRequest,
        response: HTTPResponseWriter
    ) async throws {
        let headers = request.head.headers
        let connection = IdleWatch(ServerTunnel(request, response))
        if WebSocketUpgrade.isAsked(headers) {
            guard request.head.method == "GET" else {
                throw StreamUpgrade.HandshakeError(status: 405, message: "a WebSocket is opened with GET")
            }
            let offered = WebSocketUpgrade.offered(headers)
            let session = try self.webSocketSession(ticket, offered)
            let answer = try WebSocketUpgrade.answer(headers, session.subprotocol)
            try await response.sendHead(status: 101, headers: answer)
            await connection.run { await session.run(WebSocketConnection(connection, isClient: false)) }
        } else if StreamUpgrade.isSPDY(headers) {
            let served =
                ticket.options == nil
                ? [StreamUpgrade.portForwardProtocol] : StreamUpgrade.remoteCommandProtocols
            let chosen = try StreamUpgrade.choose(headers, from: served)
            let answer: HTTPHeaders = [
                "upgrade": "SPDY/3.1", "connection": "Upgrade", "x-stream-protocol-version": chosen,
            ]
            try await response.sendHead(status: 101, headers: answer)
            let spdy = SPDYConnection(connection, role: .server)
            await connection.run { await self.run(ticket, chosen: chosen, spdy: spdy) }
        } else {
            throw StreamUpgrade.HandshakeError(status: 400, message: "Upgrade request required")
        }
    }

    /// Selects the WebSocket subprotocol's session from the ticket and the client's offers.
    private func webSocketSession(
        _ ticket: StreamTicket,
        _ offered: [String]
    ) throws(StreamUpgrade.HandshakeError) -> any WebSocketSession {
        switch ticket {
        case .portForward(let request):
            if offered.contains(StreamUpgrade.tunnelledPortForward) {
                return TunnelledPortForward(session: PortForwardSession(engine: self.engine, request: request))
            }
            try StreamUpgrade.check(ports: request.port)
            guard let (name, channels) = StreamUpgrade.channels(offered, of: 4...4) else { break }
            return ChannelPortForward(engine: self.engine, request: request, subprotocol: name, channels: channels)
        case .exec, .attach:
            guard let (name, channels) = StreamUpgrade.channels(offered), let options = ticket.options else { break }
            return ChannelRemoteCommand(
                subprotocol: name,
                channels: channels,
                options: options,
                command: self.command(ticket)
            )
        }
        throw StreamUpgrade.HandshakeError(
            status: 403,
            message: "none of the offered subprotocols is served: \(offered.joined(separator: ", "))"
        )
    }

    private func run(_ ticket: StreamTicket, chosen: String, spdy: SPDYConnection) async {
        if case .portForward(let request) = ticket {
            return await PortForwardSession(engine: self.engine, request: request).run(spdy)
        }
        guard let options = ticket.options else { return }
        let version = ChannelProtocol(name: chosen)?.version ?? chosen.utf8.dropFirst().first.map { Int($0) - 48 } ?? 1
        await SPDYRemoteCommand(
            version: version,
            options: options,
            command: self.command(ticket),
            clock: self.engine.context.clock
        ).run(spdy)
    }

    /// Carries out an exec or attach on a client's streams. It goes on when the client is gone.
    private func command(_ ticket: StreamTicket) -> RemoteCommand {
        let engine = self.engine
        return RemoteCommand { streams in
            switch ticket {
            case .exec(let request): await engine.sessions.exec(request, streams)
            case .attach(let request): await engine.sessions.attach(request, streams)
            case .portForward: .detached
            }
        }
    }
}

extension StreamingHandler {
    /// Port-forwarding over SPDY inside of WebSocket messages.
    struct TunnelledPortForward: WebSocketSession {
        let session: PortForwardSession

        var subprotocol: String { StreamUpgrade.tunnelledPortForward }

        func run(_ socket: WebSocketConnection) async {
            await self.session.run(SPDYConnection(WebSocketTunnel(socket), role: .server))
            await socket.close()
        }
    }
}

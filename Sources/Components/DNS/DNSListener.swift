internal import Core
internal import Linux
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import Transport

/// Takes queries over UDP and TCP at one port of some addresses, until cancelled.
struct DNSListener: Sendable {
    /// Idle timeout of a TCP connection.
    private static let idleTime = TimeAmount.seconds(10)

    let addresses: [IPAddress]
    let port: Int
    let permission: QueryPermission
    let responder: QueryResponder
    let logger: Logger
    /// The limit on TCP connections. DNS has no authentication, so they all stay anonymous.
    var gate = ConnectionGate.shared

    /// Binds all sockets, tells `didBind` the port, and serves.
    func run(didBind: @Sendable (Int) -> Void = { _ in }) async throws {
        var sockets: [UDPSocket] = []
        var port: UInt16 = UInt16(clamping: self.port)
        for address in self.addresses {
            let place = UDPSocket.Endpoint(address: UInt128(mapping: address.bytes), port: port)
            sockets.append(try UDPSocket(at: place, name: "UDP \(address.description.asURLHost):\(port)"))
            port = sockets[0].port
        }
        let datagrams = DatagramLoop(sockets: sockets, permission: self.permission, responder: self.responder)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for address in self.addresses {
                let streams = try await self.listen(at: address, port: Int(port))
                group.addPart("TCP listener") { try await self.serve(streams) }
            }
            group.addPart("UDP listener") { try await datagrams.run() }
            didBind(Int(port))
            try await group.next()
        }
    }

    private func listen(
        at address: IPAddress,
        port: Int
    ) async throws -> NIOAsyncChannel<NIOAsyncChannel<ByteBuffer, ByteBuffer>, Never> {
        var bootstrap = ServerBootstrap(group: TransportLoops.shared)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .pacingAccepts(logger: self.logger)
        if !address.isIPv4 {
            bootstrap = bootstrap.serverChannelOption(
                ChannelOptions.Types.SocketOption(level: .ipv6, name: .ipv6_v6only),
                value: 1
            )
        }
        return try await bootstrap.bind(to: SocketAddress(ipAddress: address.description, port: port)) { channel in
            channel.eventLoop.makeCompletedFuture {
                self.gate.admit(channel, logger: self.logger)
                try channel.pipeline.syncOperations.addHandlers(
                    IdleStateHandler(allTimeout: Self.idleTime),
                    IdleCloser()
                )
                let connection = try NIOAsyncChannel<ByteBuffer, ByteBuffer>(wrappingChannelSynchronously: channel)
                // A listener that ends never serves its last connections, and NIO requires that they outlive their
                // channels, which `IdleCloser` then closes.
                channel.closeFuture.whenComplete { _ in withExtendedLifetime(connection) {} }
                return connection
            }
        }
    }

    private func serve(_ channel: NIOAsyncChannel<NIOAsyncChannel<ByteBuffer, ByteBuffer>, Never>) async throws {
        try await channel.executeThenClose { connections in
            try await withThrowingDiscardingTaskGroup { group in
                for try await connection in connections {
                    // An error on one connection ends only that connection.
                    group.addTask { try? await self.serve(connection: connection) }
                }
            }
        }
    }

    private func serve(connection: NIOAsyncChannel<ByteBuffer, ByteBuffer>) async throws {
        try await connection.executeThenClose { inbound, outbound in
            // Not captured: Swift 6.3 may unbalance the stack of an async closure that is handed a `UInt128`.
            let client = connection.channel.remoteAddress.flatMap(UInt128.init(mapping:))
            // Connections from unknown clients are closed at once, or they could use up the connection limit.
            guard let client, self.permission.includes(client) else { return }
            var frames = StreamFrames()
            var exchange = DNSExchange(overTCP: true, client: client)
            for try await chunk in inbound {
                frames.append(chunk)
                while let query = frames.next() {
                    exchange.query.bytes = query
                    let start = self.responder.clock.steady()
                    switch self.responder.respond(to: &exchange, now: start) {
                    case .ignored: return
                    case .answered: self.responder.didAnswer(1, since: start)
                    case .pending(let work): await self.responder.complete(&exchange, by: work)
                    }
                    try await outbound.write(StreamFrames.frame(exchange.reply.bytes))
                }
            }
        }
    }
}

extension DNSListener {
    /// Closes a connection that has been silent too long. Lives on its channel's event loop.
    final class IdleCloser: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
            if event is IdleStateHandler.IdleStateEvent {
                context.close(promise: nil)
            } else {
                context.fireUserInboundEventTriggered(event)
            }
        }
    }
}

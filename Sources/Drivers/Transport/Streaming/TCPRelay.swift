package import Logging
internal import NIOCore
internal import NIOPosix
internal import Synchronization

/// A TCP proxy: passes each connection on to the first of several servers that accepts it. TLS stays end to end.
///
/// The relay cannot see who a client is. For the `ConnectionGate`, a connection is anonymous until the server has sent
/// something on it; from then on the server must close unauthenticated connections.
///
/// State: `Mutex`; a connection and its counterpart share an event loop.
package final class TCPRelay: Sendable {
    /// A server's host and port.
    package struct Target: Hashable, Sendable {
        package let host: String
        package let port: Int

        /// A server at an IP address or a DNS name.
        package init(host: String, port: Int) {
            self.host = host
            self.port = port
        }
    }

    private typealias Client = (channel: any Channel, accepted: AcceptedConnection)

    private static let connectTimeout = TimeAmount.seconds(1)

    private let gate: ConnectionGate
    private let logger: Logger
    private let targets: @Sendable (_ client: String) -> [Target]
    private let upstreams = Mutex<[ObjectIdentifier: (channel: any Channel, target: Target)]>([:])

    /// - Parameters:
    ///   - gate: counts both sockets of each relayed connection.
    ///   - logger: gets a warning when connections are closed for lack of room, or cannot be accepted.
    ///   - targets: the servers in the order in which they are tried; called for each connection with the client's IP
    ///     address. None refuses it.
    package init(
        gate: ConnectionGate = .shared,
        logger: Logger,
        targets: @escaping @Sendable (_ client: String) -> [Target]
    ) {
        self.gate = gate
        self.logger = logger
        self.targets = targets
    }

    /// The servers to which connections are open.
    package var connected: Set<Target> { self.upstreams.withLock { Set($0.values.map(\.target)) } }

    /// Closes the connections to a server, so that their clients reconnect.
    package func disconnect(from target: Target) {
        for upstream in self.upstreams.withLock(\.values) where upstream.target == target {
            upstream.channel.close(promise: nil)
        }
    }

    /// Listens until cancelled, and then closes all connections.
    /// - Parameter didBind: called with the port once connections are accepted.
    package func run(host: String, port: Int, didBind: @Sendable (Int) -> Void) async throws {
        let listener: any Channel
        do {
            listener = try await ServerBootstrap(group: TransportLoops.shared)
                .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
                .pacingAccepts(logger: self.logger)
                .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
                .childChannelOption(.autoRead, value: false)
                .childChannelOption(.allowRemoteHalfClosure, value: true)
                .childChannelOption(.socketOption(.so_keepalive), value: 1)
                .childChannelInitializer { channel in
                    let accepted = self.gate.admit(channel, logger: self.logger)
                    let targets = self.targets(channel.remoteAddress?.peerAddress ?? "")
                    return self.connect((channel, accepted), to: targets[...])
                }
                .bind(host: host, port: port).get()
        } catch {
            throw TransportError.listening(at: .tcp(host: host, port: port), error)
        }
        didBind(listener.localAddress?.port ?? port)
        defer { for target in self.connected { self.disconnect(from: target) } }
        try await withTaskCancellationHandler {
            try await listener.closeFuture.get()
        } onCancel: {
            listener.close(promise: nil)
        }
    }

    private func connect(_ client: Client, to targets: ArraySlice<Target>) -> EventLoopFuture<Void> {
        let loop = client.channel.eventLoop
        guard let target = targets.first else {
            return loop.makeFailedFuture(TransportError(.connectFailed, "relay a connection: no server accepts it"))
        }
        return ClientBootstrap(group: loop).connectTimeout(Self.connectTimeout)
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelOption(.autoRead, value: false)
            .channelOption(.allowRemoteHalfClosure, value: true)
            .connect(toHost: target.host, port: target.port)
            .flatMapThrowing { try self.join(client, to: $0, of: target) }
            .flatMapError { _ in self.connect(client, to: targets.dropFirst()) }
    }

    private func join(_ client: Client, to server: any Channel, of target: Target) throws {
        let key = ObjectIdentifier(server)
        self.upstreams.withLock { $0[key] = (server, target) }
        server.closeFuture.whenComplete { _ in self.upstreams.withLock { $0[key] = nil } }
        let upstream = self.gate.admit(server, from: client.accepted.source, logger: self.logger)
        for (near, far, vouchedFor) in [
            (client.channel, server, []), (server, client.channel, [client.accepted, upstream]),
        ] {
            near.closeFuture.whenComplete { _ in
                // What was written before goes out first.
                far.writeAndFlush(ByteBuffer()).whenComplete { _ in far.close(promise: nil) }
            }
            try near.pipeline.syncOperations.addHandler(Forwarder(to: far, vouchingFor: vouchedFor))
            try near.syncOptions?.setOption(.autoRead, value: true)
        }
    }
}

extension TCPRelay {
    /// Writes what one channel reads to another, and lets that one read only while this one is writable.
    private final class Forwarder: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        private let far: any Channel
        private var vouchedFor: [AcceptedConnection]

        /// - Parameter connections: count as authenticated once this channel has received something.
        init(to far: any Channel, vouchingFor connections: [AcceptedConnection]) {
            self.far = far
            self.vouchedFor = connections
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            while let connection = self.vouchedFor.popLast() { connection.didAuthenticate() }
            self.far.write(Self.unwrapInboundIn(data), promise: nil)
        }

        func channelReadComplete(context: ChannelHandlerContext) { self.far.flush() }

        func channelWritabilityChanged(context: ChannelHandlerContext) {
            try? self.far.syncOptions?.setOption(.autoRead, value: context.channel.isWritable)
        }

        /// Forwards a half-close, because a peer that has sent everything may still wait for the answer.
        func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
            guard event as? ChannelEvent == .inputClosed else { return }
            let far = self.far
            far.writeAndFlush(ByteBuffer()).whenComplete { _ in far.close(mode: .output, promise: nil) }
        }

        func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
    }
}

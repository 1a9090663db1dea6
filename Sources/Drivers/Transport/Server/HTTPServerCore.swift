internal import Core
internal import Linux
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import Synchronization

/// The event loop side of a server: listeners, accepted connections and the end of both. State: `Mutex`.
final class HTTPServerCore: Sendable {
    private struct State {
        var listeners: [(channel: any Channel, address: HTTPEndpoint)] = []
        var tls: ServerTLS?
    }

    private static let backlog: Int32 = 1024

    private let addresses: [HTTPEndpoint]
    private let limits: HTTPLimits
    private let logger: Logger
    private let isSecure: Bool
    /// True if client certificates are passed to the handler without verifying their issuer.
    private let acceptsUnverifiedClients: Bool
    private let dispatcher: RequestDispatcher
    private let connections: ConnectionRegistry
    private let state: Mutex<State>

    init(
        addresses: [HTTPEndpoint],
        tls: TLSServerConfiguration?,
        limits: HTTPLimits,
        logger: Logger,
        handler: any HTTPHandler
    ) throws {
        self.addresses = addresses
        self.limits = limits
        self.logger = logger
        self.isSecure = tls != nil
        self.acceptsUnverifiedClients = tls?.clientCertificates == .unverified
        self.dispatcher = RequestDispatcher(handler: handler)
        self.connections = ConnectionRegistry(limits, logger: logger)
        self.state = Mutex(State(tls: try tls.map(ServerTLS.init)))
    }

    var boundAddresses: [HTTPEndpoint] {
        self.state.withLock { $0.listeners.map(\.address) }
    }

    func reload(tls: TLSServerConfiguration) throws {
        let new = try ServerTLS(tls)
        self.state.withLock { $0.tls = new }
    }

    // MARK: Listening

    func bind() async throws -> [HTTPEndpoint] {
        guard self.boundAddresses.isEmpty else { return self.boundAddresses }
        for address in self.addresses {
            do {
                let channel = try await self.listen(on: address)
                let bound = Self.boundAddress(channel, asked: address)
                self.state.withLock { $0.listeners.append((channel, bound)) }
            } catch {
                await self.closeListeners()
                throw TransportError.listening(at: address, error)
            }
        }
        return self.boundAddresses
    }

    private func listen(on address: HTTPEndpoint) async throws -> any Channel {
        let bootstrap = ServerBootstrap(group: TransportLoops.shared)
            .serverChannelOption(.backlog, value: Self.backlog)
            .pacingAccepts(logger: self.logger)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try self.accept(channel) }
            }
        switch address {
        case .tcp(let host, let port):
            let tcp = bootstrap.serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
                .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            let inherited = InheritedListeners.take(port: port).map { tcp.withBoundSocket($0) }
            return try await (inherited ?? tcp.bind(host: host, port: port)).get()
        case .unix(let path):
            return
                try await bootstrap
                .bind(unixDomainSocketPath: path, cleanupExistingSocketFile: true).get()
        }
    }

    private static func boundAddress(_ channel: any Channel, asked: HTTPEndpoint) -> HTTPEndpoint {
        switch asked {
        case .unix: asked
        case .tcp(let host, let port): .tcp(host: host, port: channel.localAddress?.port ?? port)
        }
    }

    /// Prepares an accepted connection. On its event loop.
    private func accept(_ channel: any Channel) throws {
        guard self.connections.add(channel) else {
            self.logger.debug("connection refused: shutting down")
            channel.close(promise: nil)
            return
        }
        let remote = channel.remoteAddress
        let peer = PeerIdentity(remoteAddress: remote?.peerAddress, remotePort: remote?.port)
        let connection = self.limits.connectionGate.admit(channel, logger: self.logger)
        // The permissions of a Unix socket have authenticated whoever could open it.
        if peer.remoteAddress == nil { connection.didAuthenticate() }
        let context = ServerConnectionContext(
            dispatcher: self.dispatcher,
            connections: self.connections,
            limits: self.limits,
            logger: self.logger,
            isSecure: self.isSecure,
            acceptsUnverifiedClients: self.acceptsUnverifiedClients,
            connection: connection,
            peer: peer
        )
        let pipeline = channel.pipeline.syncOperations
        let handshake = try self.state.withLock { $0.tls }?.begin(in: pipeline, logger: self.logger)
        try pipeline.addHandler(ProtocolSelector(server: context, handshake: handshake))
    }

    // MARK: Running

    func run() async throws {
        _ = try await self.bind()
        let stop = StopSignal()
        let listeners = self.state.withLock { $0.listeners }
        await withDiscardingTaskGroup { group in
            for (channel, address) in listeners {
                channel.closeFuture.whenComplete { _ in stop.fire() }
                if case .unix(let path) = address { group.addTask { await self.closeWithoutFile(channel, at: path) } }
            }
            await withTaskCancellationHandler {
                await stop.wait()
            } onCancel: {
                stop.fire()
            }
            group.cancelAll()
        }
        let wasTold = Task.isCancelled
        await self.shutDown()
        guard wasTold else {
            let places = self.addresses.map(\.description).joined(separator: ", ")
            throw TransportError(.connectionLost, "listen on \(places): the socket was closed, or its file removed")
        }
    }

    /// Closes a Unix socket listener once its file is removed: clients can no longer reach it, so a new one is needed.
    private func closeWithoutFile(_ channel: any Channel, at path: String) async {
        while (try? await CoalescingClock.system.tick(every: self.limits.socketFileInterval)) != nil {
            if !Files.exists(path) { channel.close(promise: nil) }
        }
    }

    /// Stops listening and lets in-flight requests finish, within `limits.drainTimeout`.
    private func shutDown() async {
        await self.closeListeners()
        let channels = self.connections.drain()
        for channel in channels {
            channel.pipeline.fireUserInboundEventTriggered(ServerConnectionContext.DrainEvent())
        }
        let logger = self.logger
        let deadline = TransportLoops.shared.next().scheduleTask(in: TimeAmount(self.limits.drainTimeout)) {
            logger.debug("closed connections with requests in flight")
            for channel in channels { channel.eventLoop.execute { channel.abort() } }
        }
        await self.connections.waitUntilEmpty()
        deadline.cancel()
        await self.dispatcher.waitUntilIdle()
    }

    private func closeListeners() async {
        let listeners = self.state.withLock { $0.listeners }
        for (channel, _) in listeners {
            try? await channel.close().get()
        }
    }
}

extension HTTPServerCore {
    /// Lets one task wait until it is told to stop, before or after it began to wait. State: `Mutex`.
    private final class StopSignal: Sendable {
        private enum State {
            case idle
            case waiting(CheckedContinuation<Void, Never>)
            case fired
        }

        private let state = Mutex(State.idle)

        func wait() async {
            await withCheckedContinuation { waiter in
                let isFired = self.state.withLock { state in
                    if case .fired = state { return true }
                    state = .waiting(waiter)
                    return false
                }
                if isFired { waiter.resume() }
            }
        }

        func fire() {
            let waiter = self.state.withLock { state -> CheckedContinuation<Void, Never>? in
                defer { state = .fired }
                if case .waiting(let waiter) = state { return waiter }
                return nil
            }
            waiter?.resume()
        }
    }
}

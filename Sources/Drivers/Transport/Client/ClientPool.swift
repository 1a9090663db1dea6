internal import Logging
internal import NIOCore
internal import NIOPosix
internal import Synchronization

/// A client's connection pool. It gives each exchange a slot on a connection, and connects when none is free. State:
/// `Mutex`; waiters are resumed after the lock is released.
final class ClientPool: Sendable {
    private typealias Waiter = CheckedContinuation<ClientConnection, any Error>

    private struct Member {
        let connection: ClientConnection
        /// The version of the client certificate that the connection was made with.
        let certificateVersion: Int
    }

    private struct State {
        var connections: [Member] = []
        var connecting = 0
        var waiters: [(id: UInt64, waiter: Waiter)] = []
        var waiterNext: UInt64 = 0
        var isShutDown = false
    }

    private let connector: ClientConnector
    private let options: HTTPClientOptions
    private let logger: Logger
    private let state = Mutex(State())

    init(endpoint: HTTPEndpoint, tls: TLSClientConfiguration?, options: HTTPClientOptions, logger: Logger) throws {
        self.connector = try ClientConnector(endpoint: endpoint, tls: tls, options: options)
        self.options = options
        self.logger = logger
    }

    func makeExchange() -> Exchange {
        Exchange(mailbox: nil, sendsResponse: false, writeBytesMax: self.options.writeBufferBytesMax)
    }

    /// Sends a request over some connection, and returns that.
    @discardableResult
    func start(
        _ exchange: Exchange,
        head: HTTPRequestHead,
        body: ByteBuffer?,
        isLast: Bool,
        timeout: Duration?
    ) async throws -> ClientConnection {
        let begin = NIODeadline.now()
        var head = head
        if head.scheme.isEmpty { head.scheme = self.connector.scheme }
        if head.authority.isEmpty { head.authority = self.connector.endpoint.authority }
        self.connector.addressToProxy(&head)
        try exchange.prepare(request: head, body: body, isLast: isLast)
        var connection = try await self.connection(timeout: timeout)
        while !exchange.start(over: connection.mailbox) {
            // The connection closed meanwhile; the pool knows that or soon will.
            connection.drain()
            connection = try await self.connection(timeout: timeout)
        }
        if let timeout {
            let spent = Duration.nanoseconds((NIODeadline.now() - begin).nanoseconds)
            exchange.expire(after: max(timeout - spent, .zero))
        }
        return connection
    }

    /// Closes all connections.
    func shutdown() async {
        let (connections, waiters) = self.state.withLock { state in
            state.isShutDown = true
            defer {
                state.connections = []
                state.waiters = []
            }
            return (state.connections.map(\.connection), state.waiters)
        }
        for (_, waiter) in waiters { waiter.resume(throwing: Self.shutDownError) }
        for connection in connections {
            try? await connection.channel.close().get()
        }
    }

    private static var shutDownError: TransportError { TransportError(.shutDown, "send a request: client shut down") }

    // MARK: Places

    /// Returns a connection with a slot reserved on it.
    private func connection(timeout: Duration?) async throws -> ClientConnection {
        if let connection = try self.state.withLock({ try self.reserve(&$0) }) { return connection }
        let id = self.state.withLock { state in
            state.waiterNext += 1
            return state.waiterNext
        }
        let timer = timeout.map { timeout in
            TransportLoops.shared.any().scheduleTask(in: TimeAmount(timeout)) {
                self.cancel(id, TransportError(.timedOut, "await a connection: timed out"))
            }
        }
        defer { timer?.cancel() }
        return try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { waiter in
                self.enqueue(id, waiter)
            }
        } onCancel: {
            self.cancel(id, CancellationError())
        }
    }

    /// Reserves a slot on a connection with the current certificate, so that an old one is not used until it expires.
    private func reserve(_ state: inout State) throws -> ClientConnection? {
        guard !state.isShutDown else { throw Self.shutDownError }
        let version = self.connector.certificateVersion
        state.connections.removeAll { $0.connection.isDraining }
        return state.connections.first { $0.certificateVersion == version && $0.connection.reserve() }?.connection
    }

    /// Closes idle connections that were made with an older certificate.
    private func closeOutdated() {
        let version = self.connector.certificateVersion
        guard version > 0 else { return }
        let idle = self.state.withLock { state in
            let idle = state.connections.filter { $0.certificateVersion != version && $0.connection.isIdle }
            state.connections.removeAll { member in idle.contains { $0.connection === member.connection } }
            return idle
        }
        for member in idle { member.connection.channel.close(promise: nil) }
    }

    private func enqueue(_ id: UInt64, _ waiter: Waiter) {
        enum Action { case none, connect, cancel }
        let action: Action = self.state.withLock { state in
            // Asked under the lock, so that a cancellation that comes later finds the waiter.
            if Task.isCancelled { return .cancel }
            state.waiters.append((id, waiter))
            return self.mustConnect(&state) ? .connect : .none
        }
        let connects = action == .connect
        if action == .cancel { return waiter.resume(throwing: CancellationError()) }
        if connects { self.connect() }
        self.serve()
    }

    private func cancel(_ id: UInt64, _ error: any Error) {
        let waiter = self.state.withLock { state -> Waiter? in
            guard let index = state.waiters.firstIndex(where: { $0.id == id }) else { return nil }
            return state.waiters.remove(at: index).waiter
        }
        waiter?.resume(throwing: error)
    }

    /// Gives slots to the waiters in order, and connects if they need more.
    private func serve() {
        self.closeOutdated()
        while true {
            let (served, connects) = self.state.withLock {
                state -> ((Waiter, Result<ClientConnection, any Error>)?, Bool) in
                guard !state.waiters.isEmpty else { return (nil, false) }
                do {
                    guard let connection = try self.reserve(&state) else { return (nil, self.mustConnect(&state)) }
                    return ((state.waiters.removeFirst().waiter, .success(connection)), false)
                } catch {
                    return ((state.waiters.removeFirst().waiter, .failure(error)), false)
                }
            }
            if connects { self.connect() }
            guard let (waiter, result) = served else { return }
            waiter.resume(with: result)
        }
    }

    // MARK: Connections

    /// Returns true if another connection is needed, allowed and not yet being dialed, and then marks it as being
    /// dialed.
    private func mustConnect(_ state: inout State) -> Bool {
        let version = self.connector.certificateVersion
        let count = state.connections.count { $0.certificateVersion == version } + state.connecting
        guard !state.isShutDown, count < self.options.connectionsMax else { return false }
        let isEnough = self.options.version == .http2 ? 1 : state.waiters.count
        guard state.connecting < isEnough else { return false }
        state.connecting += 1
        return true
    }

    private func connect() {
        // Read the version first: a connection may then count as older than it is and be replaced, but never as newer.
        let version = self.connector.certificateVersion
        self.connector.connect(didChange: { [weak self] in self?.serve() }).whenComplete { result in
            self.didConnect(result.map { Member(connection: $0, certificateVersion: version) })
        }
    }

    private func didConnect(_ result: Result<Member, any Error>) {
        let (failed, refused) = self.state.withLock { state -> ([Waiter], ClientConnection?) in
            state.connecting -= 1
            switch result {
            case .success(let member):
                guard !state.isShutDown else { return ([], member.connection) }
                state.connections.append(member)
                return ([], nil)
            case .failure:
                defer { state.waiters = [] }
                return (state.waiters.map(\.waiter), nil)
            }
        }
        refused?.channel.close(promise: nil)
        if case .failure(let error) = result {
            self.logger.debug("connection failed", metadata: ["error": "\(error)"])
            for waiter in failed { waiter.resume(throwing: error) }
        }
        self.serve()
    }

    deinit {
        for member in self.state.withLock({ $0.connections }) {
            member.connection.channel.close(promise: nil)
        }
    }
}

internal import Dispatch
internal import Linux
internal import Synchronization
internal import Transport

/// Connects at the first request, and gets the credentials again when they have expired or the server rejects them.
/// Former connections close when their last streams end. State: `Mutex`.
package final class RenewingTransport: APITransport {
    /// Returns a configuration with fresh credentials, and their expiry in seconds since the epoch. It may block.
    package typealias Source = @Sendable () throws -> (configuration: ClientConfiguration, expiry: Int64?)

    private struct Connection {
        var transport: HTTPAPITransport
        /// The token and the certificate, to tell if a renewal has changed them.
        var credentials: [String]
        var expiry: Int64?
    }

    private let source: Source
    private let logger: Logger
    private let current = Mutex<Connection?>(nil)
    private let timeout: Duration?
    /// The requests that wait for the renewal under way; nil without one. A plugin must not prompt twice.
    private let waiters = Mutex<[UInt64: AsyncThrowingStream<Connection, any Error>.Continuation]?>(nil)
    private let lastWaiter = Atomic<UInt64>(0)

    /// - Parameter timeout: the longest wait of a request for credentials, unless a user may be asked for them.
    package init(timeout: Duration? = nil, logger: Logger, source: @escaping Source) {
        self.timeout = Terminal.isTerminal(0) ? nil : timeout
        self.source = source
        self.logger = logger
    }

    package func send(_ request: APIRequest) async throws -> APIResponse {
        let connection = try await self.connection()
        let response = try await connection.transport.send(request)
        guard response.status == 401 else { return response }
        let renewed = try await self.connection(rejected: connection.credentials)
        return renewed.credentials == connection.credentials ? response : try await renewed.transport.send(request)
    }

    package func upgrade(_ request: APIRequest, subprotocols: [String]) async throws -> UpgradedConnection {
        let connection = try await self.connection()
        do {
            return try await connection.transport.upgrade(request, subprotocols: subprotocols)
        } catch let error as StatusError where error.code == 401 {
            return try await self.connection(rejected: connection.credentials).transport.upgrade(
                request,
                subprotocols: subprotocols
            )
        }
    }

    package func shutdown() async { await self.current.withLock { $0 }?.transport.shutdown() }

    private func connection(rejected: [String] = []) async throws -> Connection {
        if let usable = self.usable(rejected: rejected) { return usable }
        // A stream, unlike the plugin itself, can be left by a task that is cancelled.
        let (results, waiter) = AsyncThrowingStream.makeStream(of: Connection.self)
        let number = self.lastWaiter.add(1, ordering: .relaxed).newValue
        let isFirst = self.waiters.withLock { waiters in
            let isFirst = waiters == nil
            if isFirst { waiters = [:] }
            waiters?[number] = waiter
            return isFirst
        }
        defer { self.waiters.withLock { $0?[number] = nil } }
        if isFirst {
            DispatchQueue(label: "credentials").async {
                let result = Result { try self.usable(rejected: rejected) ?? self.renew() }
                let waiters = self.waiters.withLock { $0.take() } ?? [:]
                for waiter in waiters.values { waiter.yield(with: result) }
            }
        }
        let renewed = try await SystemWallClock().withTimeout(self.timeout) {
            for try await connection in results { return connection }
            throw CancellationError()
        }
        guard let renewed else { throw ClientError(.credentialPlugin, "getting credentials: timed out") }
        return renewed
    }

    /// Blocks.
    private func renew() throws -> Connection {
        let (configuration, expiry) = try self.source()
        let credentials = [configuration.token ?? "", configuration.tls?.certificateChainPEM ?? ""]
        let unchanged = self.current.withLock { $0 }.flatMap { $0.credentials == credentials ? $0.transport : nil }
        let transport = try unchanged ?? HTTPAPITransport(configuration, logger: self.logger)
        let connection = Connection(transport: transport, credentials: credentials, expiry: expiry)
        self.current.withLock { $0 = connection }
        return connection
    }

    private func usable(rejected: [String]) -> Connection? {
        guard let current = self.current.withLock({ $0 }), current.credentials != rejected else { return nil }
        return SystemWallClock().now().secondsSinceEpoch < current.expiry ?? .max ? current : nil
    }
}

package import Core
package import Logging
internal import RPC
package import Transport

/// Serves a member to etcd v3 clients: gRPC over HTTP/2, with or without TLS.
package final class StoreServer: Sendable {
    /// The listen addresses and serving identity of a member.
    package struct Configuration: Sendable {
        /// The listen addresses for clients.
        package var listen: [HTTPEndpoint]
        /// The TLS configuration for clients; nil for plaintext.
        package var tls: TLSServerConfiguration?
        /// The listen addresses for peers; empty if there can be none.
        package var listenToPeers: [HTTPEndpoint] = []
        /// The TLS configuration for peers; nil for plaintext.
        package var peerTLS: TLSServerConfiguration?
        /// The listen addresses for the metrics and health checks alone, without TLS.
        package var listenForMetrics: [HTTPEndpoint] = []
        /// The member's name in the member list.
        package var name = "default"
        /// The URLs that the member list names for clients.
        package var advertisedURLs: [String] = []

        /// A server that listens on endpoints.
        package init(listen: [HTTPEndpoint], tls: TLSServerConfiguration? = nil) {
            self.listen = listen
            self.tls = tls
        }
    }

    /// The largest request: etcd's limit and what gRPC may add to it.
    private static let messageBytesMax = StoreMember.requestBytesMax + 524_288

    private let server: HTTPServer
    private let serveMetrics: @Sendable () async -> Void

    /// A server for a member that is open already, such as the one an API server in this process uses.
    ///
    /// `clock` drives the server's own timers.
    package init(
        _ configuration: Configuration,
        member: StoreMember,
        clock: any WallClock = SystemWallClock(),
        logger: Logger
    ) throws {
        let access = EtcdAccess(member: member)
        let router = GRPCRouter(messageBytesMax: Self.messageBytesMax) { try await access.admit($0) }
        EtcdAuthService(member: member).register(on: router)
        EtcdKVService(member: member, clock: clock).register(on: router)
        EtcdWatchService(member: member, clock: clock).register(on: router)
        EtcdLeaseService(member: member).register(on: router)
        HealthService(member: member).register(on: router)
        EtcdMaintenanceService(member: member).register(on: router)
        EtcdClusterService(member: member).register(on: router)
        EtcdSnapshotService(member: member).register(on: router)
        EtcdLockService(member: member, clock: clock).register(on: router)
        EtcdElectionService(member: member, clock: clock).register(on: router)
        var limits = HTTPLimits()
        limits.acceptsAnyAuthority = true
        // Watches and leases' streams never end by themselves, and their clients turn to another member only then.
        limits.drainTimeout = .seconds(2)
        let handler = StoreHTTPHandler(
            member: member,
            router: router,
            // Base64 takes four bytes for three.
            gateway: EtcdGateway(router: router, bodyBytesMax: Self.messageBytesMax * 4 / 3)
        )
        self.server = try HTTPServer(
            addresses: configuration.listen,
            tls: configuration.tls,
            limits: limits,
            logger: logger,
            handler: handler
        )
        let metrics = PageServer(at: configuration.listenForMetrics) { path, request in
            guard ["/metrics", "/health", "/livez", "/readyz"].contains(path) else { return .notFound }
            let answer = await handler.answer(request.head)
            return PageServer.Page(status: answer.status, contentType: answer.type, text: answer.body)
        }
        self.serveMetrics = {
            if !configuration.listenForMetrics.isEmpty { await metrics.run(clock: clock, logger: logger) }
        }
    }

    /// The maximum size of a peer's message, which fits the largest entry or a batch of smaller ones.
    private static let peerMessageBytesMax = 256 << 20

    /// Serves a member's peers and keeps its connections to them, until the task is cancelled.
    package static func servePeers(_ configuration: Configuration, member: StoreMember, logger: Logger) async throws {
        let router = GRPCRouter(messageBytesMax: Self.peerMessageBytesMax, priority: .high)
        PeerService(member: member, logger: logger).register(on: router)
        var limits = HTTPLimits()
        // Raft streams never end by themselves, so draining them is pointless.
        limits.drainTimeout = .milliseconds(100)
        let server = try HTTPServer(
            addresses: configuration.listenToPeers,
            tls: configuration.peerTLS,
            limits: limits,
            logger: logger,
            handler: router
        )
        let addresses = try await server.bind()
        logger.info("serving peer traffic", metadata: ["store.addresses": "\(addresses)"])
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("peer server") { try await server.run() }
            group.addPart("peer transport") { await member.runPeers() }
            try await group.next()
        }
    }

    /// Opens a member in its directory, serves it until the task is cancelled and closes it.
    ///
    /// It is for `martlet store`, so its errors give advice in terms of etcd's flags and tools.
    package static func run(
        _ configuration: Configuration,
        member: StoreMemberConfiguration,
        logger: Logger
    ) async throws {
        do {
            try await Self.openAndServe(configuration, member: member, logger: logger)
        } catch let error as StoreError {
            throw error.withAdvice
        }
    }

    private static func openAndServe(
        _ configuration: Configuration,
        member memberConfiguration: StoreMemberConfiguration,
        logger: Logger
    ) async throws {
        let member = try await StoreMember.open(memberConfiguration, logger: logger)
        do {
            try await member.serve {
                guard !configuration.listenToPeers.isEmpty else { return }
                try await Self.servePeers(configuration, member: member, logger: logger)
            } while: {
                try await withThrowingTaskGroup(of: Void.self) { group in
                    group.addPart("client server") {
                        try await Self.serve(configuration, member: member, logger: logger)
                    }
                    group.addPart("member") { try await member.waitForEnd() }
                    try await group.next()
                }
            }
        } catch {
            await member.shutdown()
            throw error
        }
    }

    /// Publishes this member's client URLs and then serves clients, as etcd does.
    private static func serve(_ configuration: Configuration, member: StoreMember, logger: Logger) async throws {
        try await member.publish(name: configuration.name, clientURLs: configuration.advertisedURLs)
        let server = try StoreServer(configuration, member: member, logger: logger)
        let addresses = try await server.bind()
        logger.info("serving client traffic", metadata: ["store.addresses": "\(addresses)"])
        try await server.run()
    }

    /// Starts listening and returns the bound addresses, with the chosen port in place of 0.
    @discardableResult
    package func bind() async throws -> [HTTPEndpoint] {
        try await self.server.bind()
    }

    /// Serves until the task is cancelled.
    package func run() async throws {
        async let _ = self.serveMetrics()
        try await self.server.run()
    }

    /// Uses another certificate for connections from now on.
    package func reload(tls: TLSServerConfiguration) throws {
        try self.server.reload(tls: tls)
    }
}

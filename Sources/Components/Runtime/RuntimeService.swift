package import Core
internal import Linux
package import Logging
internal import RPC
internal import Transport

/// A container runtime that serves CRI on a unix socket: `martlet runtime`, and the runtime inside `martlet up`.
package final class RuntimeService: Sendable {
    private let configuration: RuntimeConfiguration
    private let engine: RuntimeEngine
    private let logger: Logger

    /// Opens the records and images; nothing runs yet.
    package init(_ configuration: RuntimeConfiguration, clock: any WallClock = SystemWallClock(), logger: Logger) throws
    {
        self.configuration = configuration
        self.logger = logger
        guard configuration.state.utf8.count <= RuntimePaths.stateBytesMax else {
            throw RuntimeError(
                .invalidArgument,
                "the state directory \(configuration.state) has too long a path for the sockets of pods; "
                    + "choose one of at most \(RuntimePaths.stateBytesMax) bytes"
            )
        }
        try Files.makeDirectories(configuration.root, mode: 0o700)
        try Files.makeDirectories(configuration.state, mode: 0o711)
        self.engine = try RuntimeEngine(configuration, clock: clock, logger: logger)
    }

    /// The image store, for other components in the same process.
    package var images: ImageStore { self.engine.images }

    /// Recovers the state of an earlier run, then serves until cancelled. Pods keep running after that.
    package func run() async throws {
        let lock = try Descriptor(path: self.configuration.state + "/runtime.lock", [.readWrite, .create])
        guard try lock.lock() else {
            throw RuntimeError(.failedPrecondition, "another runtime uses \(self.configuration.state)")
        }
        let choice = self.engine.handlers.choice
        self.logger.info(
            "using OCI runtime",
            metadata: [LogKey.path: "\(choice.usual)", "fallback": "\(choice.fallback)"]
        )
        await self.engine.recovery.recover()
        self.engine.networks.announceRecovered()
        try Files.makeDirectories(Files.parent(self.configuration.address))
        // This process holds the lock, so an existing socket is stale.
        try Files.remove(self.configuration.address)
        let streaming = try StreamingServer(engine: self.engine, logger: self.logger)
        try await streaming.bind()
        let events = self.configuration.usesForeignShim ? ForeignShim.eventServer(self.engine.context.paths) : nil
        try await events?.bind()
        let router = GRPCRouter(messageBytesMax: 16 << 20)
        CRIService(engine: self.engine, streaming: streaming).register(on: router)
        let server = try HTTPServer(
            addresses: [.unix(path: self.configuration.address)],
            logger: self.logger,
            handler: router
        )
        defer {
            self.engine.monitor.retire()
            withExtendedLifetime(lock) {}
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("streaming server") { try await streaming.run() }
            group.addPart("CRI server") { try await server.run() }
            group.addLoop("record writer") { try await self.engine.recovery.keepRecords() }
            group.addLoop("network repair", timeout: LoopTable.longTimeout) {
                await self.engine.networks.keepAttached()
            }
            group.addPart("layer sizes") { await self.engine.collector.layers.run() }
            group.addPart("file cleanup") { await self.engine.recovery.keepClean() }
            if let events { group.addPart("event server") { try await events.run() } }
            try await group.next()
        }
    }
}

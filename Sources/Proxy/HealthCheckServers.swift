internal import Core
internal import KubernetesClient
internal import Logging
internal import NIOCore
internal import Synchronization
internal import Transport

/// Answers the health checks of load balancers, each at the port that its service has for them.
///
/// State: `Mutex`; servers run as children of `run`.
final class HealthCheckServers: Sendable {
    private struct State {
        var checks: [UInt16: HealthCheck] = [:]
        /// The stop signals of the running servers, by port.
        var ends: [UInt16: AsyncStream<Void>.Continuation] = [:]
    }

    /// The retry delay when a port is in use.
    private static let retryDelay = Duration.seconds(5)

    private let logger: Logger
    private let clock: any WallClock
    private let state = Mutex(State())
    private let bell = Doorbell()

    init(clock: any WallClock, logger: Logger) {
        self.logger = logger
        self.clock = clock
    }

    /// Makes these the answers, and their ports those that are open.
    func update(_ checks: [UInt16: HealthCheck]) {
        let ends = self.state.withLock { state in
            state.checks = checks
            return state.ends.filter { checks[$0.key] == nil }.map(\.value)
        }
        for end in ends { end.finish() }
        self.bell.ring()
    }

    /// Serves until cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            while !Task.isCancelled {
                for (port, end) in self.takeUnserved() {
                    group.addTask { await self.serve(port, until: end) }
                }
                await self.bell.wait()
            }
        }
    }

    private func takeUnserved() -> [(port: UInt16, end: AsyncStream<Void>)] {
        self.state.withLock { state in
            let ports = state.checks.keys.filter { state.ends[$0] == nil }.sorted()
            return ports.map { port in
                let (end, door) = AsyncStream<Void>.makeStream()
                state.ends[port] = door
                return (port, end)
            }
        }
    }

    private func serve(_ port: UInt16, until end: AsyncStream<Void>) async {
        await withTaskGroup(of: Void.self) { group in
            group.addTask { for await _ in end {} }
            group.addTask { await self.serve(port) }
            await group.next()
            group.cancelAll()
        }
        self.state.withLock { $0.ends[port] = nil }
        // It may be wanted again by now.
        self.bell.ring()
    }

    private func serve(_ port: UInt16) async {
        while !Task.isCancelled {
            do {
                let server = try HTTPServer(
                    addresses: [.tcp(host: "0.0.0.0", port: Int(port))],
                    logger: self.logger,
                    handler: Handler { self.state.withLock { $0.checks[port] } }
                )
                try await server.run()
            } catch {
                guard !Task.isCancelled else { return }
                self.logger.warning(
                    "failed to serve healthCheckNodePort",
                    metadata: ["port": "\(port)", "error": "\(error)"]
                )
                try? await self.clock.sleep(for: Self.retryDelay)
            }
        }
    }

    private struct Handler: HTTPHandler {
        let check: @Sendable () -> HealthCheck?

        func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
            guard let check = self.check() else { return response.reset() }
            let headers: HTTPHeaders = [
                "content-type": "application/json", "content-length": "\(check.text.utf8.count)",
                "x-content-type-options": "nosniff", "x-load-balancing-endpoint-weight": "\(check.localEndpoints)",
            ]
            do {
                try await response.respond(status: check.status, headers: headers, body: ByteBuffer(string: check.text))
            } catch {
                response.reset()
            }
        }
    }
}

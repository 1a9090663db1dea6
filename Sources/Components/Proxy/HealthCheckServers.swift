internal import Core
internal import KubernetesClient
internal import Logging
internal import Synchronization
internal import Transport

/// Answers the health checks of load balancers, on each Service's `healthCheckNodePort`.
///
/// State: `Mutex`; servers run as children of `run`.
final class HealthCheckServers: Sendable {
    private struct State {
        var checks: [UInt16: HealthCheck] = [:]
        /// The stop signals of the running servers, by port.
        var ends: [UInt16: AsyncStream<Void>.Continuation] = [:]
    }

    private let host: String
    private let isProxyHealthy: @Sendable () -> Bool
    private let logger: Logger
    private let clock: any WallClock
    private let state = Mutex(State())
    private let wakeup = WakeupSignal()

    init(host: String, clock: any WallClock, logger: Logger, isProxyHealthy: @escaping @Sendable () -> Bool) {
        self.host = host
        self.isProxyHealthy = isProxyHealthy
        self.logger = logger
        self.clock = clock
    }

    /// Replaces the health checks, opening and closing ports to match.
    func update(_ checks: [UInt16: HealthCheck]) {
        guard self.state.withLock({ $0.checks != checks }) else { return }
        let ends = self.state.withLock { state in
            state.checks = checks
            return state.ends.filter { checks[$0.key] == nil }.map(\.value)
        }
        for end in ends { end.finish() }
        self.wakeup.signal()
    }

    /// Serves until cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            while !Task.isCancelled {
                for (port, end) in self.takeUnserved() {
                    group.addTask { await self.serve(port, until: end) }
                }
                await self.wakeup.wait()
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
        await race {
            for await _ in end {}
        } against: {
            await self.serve(port) { _, _ in
                self.state.withLock { $0.checks[port] }?.answer(isProxyHealthy: self.isProxyHealthy())
            }
        }
        self.state.withLock { $0.ends[port] = nil }
        // The port may be needed again by now.
        self.wakeup.signal()
    }

    /// Serves a port until cancelled. Retries while the port is in use.
    func serve(_ port: UInt16, host: String? = nil, answer: @escaping PageServer.Answer) async {
        let server = PageServer(at: [.tcp(host: host ?? self.host, port: Int(port))], answer: answer)
        await server.run(clock: self.clock, logger: self.logger)
    }
}

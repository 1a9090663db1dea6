internal import Core
internal import KubernetesAPI
internal import Logging
internal import Logs
internal import NIOCore
internal import Synchronization
internal import Transport

/// Collects the usage of nodes and pods by scraping their kubelets, for as long as clients ask for it.
final class UsageCollector: Sendable {
    private static let path = "/metrics/resource"
    private static let timeout = Duration.seconds(10)
    private static let answerBytesMax = 16 << 20

    private struct State {
        var rounds = UsageRounds()
        /// Opens once there is an answer.
        var gate = StartGate()
    }

    private let stored: StoredObjects
    private let kubelets: KubeletConnections
    private let clock: any WallClock
    private let logger: Logger
    private let state = Mutex(State())
    private let questions = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))

    init(stored: StoredObjects, kubelets: KubeletConnections, clock: any WallClock, logger: Logger) {
        self.stored = stored
        self.kubelets = kubelets
        self.clock = clock
        self.logger = logger
    }

    /// The collected usage; the first caller waits until it is available.
    func known() async throws -> UsageRounds {
        let gate = self.state.withLock { state in
            state.rounds.ask(now: self.clock.steady())
            return state.gate
        }
        self.questions.continuation.yield()
        try await gate.pass()
        return self.state.withLock { $0.rounds }
    }

    /// Scrapes kubelets on demand until the task is cancelled.
    func run() async {
        for await _ in self.questions.stream {
            await withDiscardingTaskGroup { group in
                while !Task.isCancelled, !self.state.withLock({ $0.rounds.isIdle(now: self.clock.steady()) }) {
                    let pause = await self.beginRound(&group)
                    try? await self.clock.sleep(for: pause)
                }
                group.cancelAll()
            }
            // The data would be stale by the next request. A request in progress still gets it as it is.
            self.state.withLock { state in
                if state.rounds.isIdle(now: self.clock.steady()) { state = State() }
            }
        }
    }

    private func beginRound(_ group: inout DiscardingTaskGroup) async -> Duration {
        guard let nodes = try? await self.stored.list(CoreV1.Node.self) else { return .seconds(1) }
        let (workers, pause) = self.state.withLock { $0.rounds.begin(nodes, now: self.clock.steady()) }
        for _ in 0..<workers {
            group.addTask {
                while let node = self.state.withLock({ $0.rounds.take() }) { await self.read(node) }
            }
        }
        self.openIfSettled()
        return pause
    }

    private func openIfSettled() {
        let gate = self.state.withLock { $0.rounds.isSettled(now: self.clock.steady()) ? $0.gate : nil }
        gate?.open()
    }

    private func read(_ node: CoreV1.Node) async {
        let reading = await self.scrape(node)
        self.state.withLock { $0.rounds.note(reading, of: node.metadata.name) }
        self.openIfSettled()
    }

    /// Asks a node's kubelet for its usage. A failure is logged, and gives nil.
    func scrape(_ node: CoreV1.Node) async -> KubeletReading? {
        do {
            let reading = try await self.ask(node)
            self.logger.succeeded(to: "scrape kubelet resource metrics", node.metadata.name)
            return reading
        } catch {
            self.logger.failed(to: "scrape kubelet resource metrics", node.metadata.name, cause: error)
            return nil
        }
    }

    private func ask(_ node: CoreV1.Node) async throws -> KubeletReading {
        let client = try await self.kubelets.client(of: node)
        let time = self.clock.now()
        let answer = try await client.execute(HTTPRequestHead(method: "GET", path: Self.path), timeout: Self.timeout)
        let body = try await answer.body.collect(upTo: Self.answerBytesMax)
        guard answer.status == 200 else {
            throw StatusError.serviceUnavailable("\(Self.path) returned status \(answer.status)")
        }
        return KubeletReading(String(buffer: body), at: time)
    }
}

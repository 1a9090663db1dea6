internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging

/// Ends the node's pods in good order when the machine shuts down.
struct ShutdownManager: Sendable {
    let context: KubeletContext
    let shutdown: ShutdownBoard
    let news: Doorbell
    let pods: PodManager
    let source: any ShutdownSource

    private static let lookInterval = Duration.milliseconds(50)
    /// The retry backoff: a missing logind may appear later.
    private static let pause = (first: Duration.seconds(5), max: Duration.seconds(300))

    /// Watches until cancelled.
    func run() async {
        var pause = Self.pause.first
        while !Task.isCancelled {
            do {
                try await self.source.follow { await self.handle($0) }
            } catch {
                guard !Task.isCancelled else { return }
                self.context.logger.warning(
                    "failed to hold shutdown inhibitor lock",
                    metadata: [LogKey.error: "\(error)"]
                )
            }
            try? await self.context.clock.sleep(for: pause)
            pause = min(pause * 2, Self.pause.max)
        }
    }

    private func handle(_ isShuttingDown: Bool) async {
        self.shutdown.isShuttingDown = isShuttingDown
        self.news.ring()
        guard isShuttingDown else { return }
        let plan = ShutdownPlan(self.pods.pods, self.context.configuration.shutdownPeriods)
        self.context.logger.info("graceful node shutdown started", metadata: ["steps": "\(plan.steps.count)"])
        for step in plan.steps { await self.end(step) }
    }

    /// Ends pods and waits for them, but no longer than they have.
    private func end(_ step: ShutdownPlan.Step) async {
        for uid in step.graces.keys.sorted() {
            let end = PodEnd(
                reason: ShutdownPlan.reason,
                message: ShutdownPlan.message,
                grace: step.graces[uid] ?? .zero,
                isDisruption: true
            )
            self.pods.end(uid: uid, end)
        }
        let deadline = self.context.clock.steady() + step.limit
        while self.context.clock.steady() < deadline, !Task.isCancelled {
            let isAnyLeft = step.graces.keys.contains { uid in
                self.pods.pod(uid: uid).map { !$0.status.isOver } ?? false
            }
            guard isAnyLeft else { return }
            try? await self.context.clock.sleep(for: Self.lookInterval)
        }
    }
}

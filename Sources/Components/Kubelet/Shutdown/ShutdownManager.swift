internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging

/// Ends the node's pods in good order when the machine shuts down.
struct ShutdownManager: Sendable {
    let context: KubeletContext
    let shutdown: ShutdownBoard
    let statusWakeup: WakeupSignal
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
        self.statusWakeup.signal()
        guard isShuttingDown else { return }
        let plan = ShutdownPlan(self.pods.pods, self.context.configuration.shutdownPeriods)
        self.context.logger.info("graceful node shutdown started", metadata: ["steps": "\(plan.steps.count)"])
        for step in plan.steps { await self.end(step) }
    }

    /// Terminates the pods of one step and waits for them, at most for the step's time limit.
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

/// The order in which pods are terminated at node shutdown: lowest priority first, and all pods of one period together.
/// Pure.
struct ShutdownPlan: Equatable {
    static let reason = "Terminated"
    static let message = "Pod was terminated in response to imminent node shutdown."

    /// Pods that end together.
    struct Step: Equatable {
        /// Each pod's grace period, by UID: that of the shutdown period, or the pod's own if it is shorter.
        var graces: [String: Duration]
        /// The timeout for all of these pods to terminate.
        var limit: Duration
    }

    let steps: [Step]

    /// - Parameter periods: by strictly ascending priority. Pods below the lowest priority belong to the first period.
    init(_ pods: [CoreV1.Pod], _ periods: [ShutdownPeriod]) {
        var graces = [[String: Duration]](repeating: [:], count: periods.count)
        for pod in pods where !pod.status.isOver && !periods.isEmpty {
            let index = periods.lastIndex { $0.priority <= pod.spec.priority ?? 0 } ?? 0
            let wanted = Duration.wished(seconds: pod.spec.terminationGracePeriodSeconds ?? 30)
            graces[index][pod.metadata.uid] = min(wanted, periods[index].duration)
        }
        self.steps = zip(graces, periods).filter { !$0.0.isEmpty }.map { Step(graces: $0.0, limit: $0.1.duration) }
    }
}

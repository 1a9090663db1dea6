internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import Systemd

/// Stops the node's pods in good order when the machine shuts down.
struct ShutdownManager: Sendable {
    let context: KubeletContext
    let cluster: any PodCluster
    let shutdown: ShutdownState
    let statusWakeup: WakeupSignal
    let pods: PodManager
    let source: any ShutdownSource

    /// The longest time that a shutdown waits for the API server, which may be down.
    static let reportTimeout = Duration.seconds(3)
    private static let lookInterval = Duration.milliseconds(50)
    /// The retry backoff: a missing logind may appear later.
    private static let backoff = Backoff(first: .seconds(1), max: .seconds(300))

    private var clock: any WallClock { self.context.clock }

    /// Watches until cancelled.
    func run() async {
        var backoff = Self.backoff
        while !Task.isCancelled {
            let start = self.clock.steady()
            do {
                try await self.source.follow { await self.handle($0) }
            } catch {
                guard !Task.isCancelled else { return }
                if (error as? BusError)?.isAbsence == true {
                    self.context.logger.debug("no logind to delay a shutdown", metadata: [LogKey.error: "\(error)"])
                } else {
                    self.context.logger.failed(to: "hold shutdown inhibitor lock", cause: error)
                }
            }
            if self.clock.steady() - start > backoff.upcoming { backoff.reset() }
            try? await self.clock.sleep(for: backoff.next())
        }
    }

    private func handle(_ isShuttingDown: Bool) async {
        self.shutdown.holdsNewPods = isShuttingDown
        guard isShuttingDown else {
            self.context.logger.notice("node shutdown was cancelled")
            for pod in self.pods.pods { self.pods.send(.resumed, uid: pod.metadata.uid) }
            return self.announce(false)
        }
        let configuration = self.context.configuration
        let start = self.clock.steady()
        let plan = ShutdownPlan(
            self.pods.pods,
            configuration.shutdownPeriods,
            hasOtherNodes: configuration.hasOtherNodes
        )
        let stops = plan.steps.flatMap(\.stops)
        self.context.logger.notice("graceful node shutdown started", metadata: ["pods": "\(stops.count)"])
        var reporting = Self.reportTimeout
        for step in plan.steps {
            await self.stop(step)
            // This is done in each step, because a volume's driver may be among the pods of the next.
            let begin = self.clock.steady()
            await self.report(step.stops, timeout: reporting)
            reporting = max(.zero, reporting - (self.clock.steady() - begin))
        }
        self.announce(true)
        let duration = DurationText.rounded(self.clock.steady() - start)
        self.context.logger.notice("graceful node shutdown finished", metadata: [LogKey.duration: "\(duration)"])
    }

    private func announce(_ isShuttingDown: Bool) {
        guard self.shutdown.isShuttingDown != isShuttingDown else { return }
        self.shutdown.isShuttingDown = isShuttingDown
        self.statusWakeup.signal()
    }

    /// Stops the pods of one step and waits for them, at most for the step's time limit.
    private func stop(_ step: ShutdownPlan.Step) async {
        let start = self.clock.steady()
        var begun: Set<String> = []
        while !Task.isCancelled {
            let elapsed = self.clock.steady() - start
            let left = step.stops.filter { !self.hasStopped($0) }
            let areHooksOver = !left.contains(where: \.hasHook)
            if areHooksOver { self.announce(true) }
            for stop in step.due(after: elapsed, areHooksOver: areHooksOver) where begun.insert(stop.uid).inserted {
                let end = PodEnd(
                    reason: ShutdownPlan.reason,
                    message: ShutdownPlan.message,
                    grace: stop.grace,
                    isDisruption: true
                )
                self.pods.send(stop.fate == .failed ? .ended(end) : .suspended(grace: stop.grace), uid: stop.uid)
            }
            guard !left.isEmpty, elapsed < step.limit else { return }
            try? await self.clock.sleep(for: Self.lookInterval)
        }
    }

    private func hasStopped(_ stop: ShutdownPlan.Stop) -> Bool {
        guard let status = self.pods.pod(uid: stop.uid)?.status else { return true }
        guard stop.fate != .failed else { return status.isOver }
        let containers = status.initContainerStatuses + status.containerStatuses + status.ephemeralContainerStatuses
        return !containers.contains { $0.state.running != nil }
    }

    /// Waits until the API server has the pods' last statuses, and deletes the pods that are to be replaced.
    private func report(_ stops: [ShutdownPlan.Stop], timeout: Duration) async {
        _ = try? await self.clock.withTimeout(timeout) {
            do {
                try await self.wait { stops.allSatisfy { self.pods.isStatusWritten(uid: $0.uid) } }
                try await self.replace(stops.filter { $0.fate == .replaced && self.hasStopped($0) })
            } catch {
                self.context.logger.warning(
                    "failed to report the pods that the shutdown has stopped",
                    metadata: [LogKey.error: Task.isCancelled ? "the API server took too long" : "\(error)"]
                )
            }
        }
    }

    private func replace(_ stops: [ShutdownPlan.Stop]) async throws {
        guard !stops.isEmpty else { return }
        // Without the taint, the replacements could be scheduled to this node.
        try await self.wait {
            try await self.cluster.node(self.context.node.name)?.spec.taints
                .contains { $0.key == "node.kubernetes.io/not-ready" } ?? true
        }
        try await withThrowingDiscardingTaskGroup { group in
            for pod in stops.compactMap({ self.pods.pod(uid: $0.uid) }) {
                group.addTask { try await self.cluster.delete(pod) }
            }
        }
        // A pod is forgotten when its volumes are unmounted, which lets another node attach them.
        try await self.wait { !stops.contains { self.pods.knows(uid: $0.uid) } }
    }

    private func wait(until condition: () async throws -> Bool) async throws {
        while try await !condition() { try await self.clock.sleep(for: Self.lookInterval) }
    }
}

extension Kubelet.Configuration {
    /// The longest time for which the kubelet delays a shutdown; nil if it does not.
    package var shutdownDelay: Duration? {
        let periods = self.shutdownPeriods
        return periods.isEmpty ? nil : periods.reduce(ShutdownManager.reportTimeout) { $0 + $1.duration }
    }
}

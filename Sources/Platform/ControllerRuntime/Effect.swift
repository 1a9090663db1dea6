/// I/O that a controller asks for. It is a value, so that a simulation can recognize it and supply the outcome.
package protocol Effect: Sendable {
    associatedtype Outcome

    /// Does the I/O. An error has the key retried with backoff.
    func perform(client: KubernetesClient, clock: any WallClock) async throws -> Outcome

    /// Continues the reconcile, without I/O.
    func decide(_ outcome: Outcome) -> Reconciliation
}

extension Reconciliation {
    /// Returns a reconciliation that does I/O, such as a call to a cloud's API, and then decides.
    ///
    /// `work` may run any number of times for one change, so it must be idempotent. It never runs twice at once for one
    /// key. If it throws, the error is logged and the key is retried with backoff. Writes that you add to the returned
    /// value follow those of `work`, unless it fails.
    ///
    /// - Parameters:
    ///   - timeout: The time after which `work` is cancelled and counts as failed. It is also cancelled when the
    ///     operator stops or loses its leadership.
    ///   - work: Does the I/O and returns the remaining actions. It gets the operator's client.
    public static func performing(
        timeout: Duration = .seconds(60),
        _ work: @escaping @Sendable (KubernetesClient) async throws -> Reconciliation
    ) -> Reconciliation {
        Reconciliation(effect: ClosureEffect(timeout: timeout, work: work))
    }

    /// A decision that waits for I/O.
    package init(effect: some Effect) {
        self.init()
        self.inquiry = .effect(effect)
    }

    /// Performs this decision's effect, and returns the decision that follows, with the actions that waited for it.
    package func resumed(
        after effect: some Effect,
        client: KubernetesClient,
        clock: any WallClock,
        as work: GuardedWork
    ) async -> Reconciliation {
        var next: Reconciliation
        do {
            let outcome = try await effect.perform(client: client, clock: clock)
            next = work.run { effect.decide(outcome) }
        } catch {
            next = Reconciliation()
            next.failure = ReconcileError(.workFailed, cause: error)
        }
        if next.failure == nil {
            next.writes = next.writes + self.writes
            next.failure = self.failure
        }
        if next.conclusion == nil { next.conclusion = self.conclusion }
        if let moment = self.requeueAt { next.requeue(at: moment) }
        return next
    }
}

private struct ClosureEffect: Effect {
    let timeout: Duration
    let work: @Sendable (KubernetesClient) async throws -> Reconciliation

    func perform(client: KubernetesClient, clock: any WallClock) async throws -> Reconciliation {
        try await race {
            try await self.work(client)
        } against: {
            try await clock.sleep(for: self.timeout)
            // The failure is only reported once the work has ended, which it may never do.
            client.logger.warning("cancelling a controller's I/O", metadata: ["timeout": "\(self.timeout)"])
            return Reconciliation(failure: "the work did not finish within its timeout of \(self.timeout)")
        }
    }

    func decide(_ outcome: Reconciliation) -> Reconciliation { outcome }
}

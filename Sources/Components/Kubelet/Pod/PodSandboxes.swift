internal import Core

/// The starting and stopping of a pod's sandboxes, of which at most one is ready.
struct PodSandboxes: Sendable {
    private enum Start: Equatable {
        case none, running
        case failed(retryAt: Instant?)
    }

    private enum Stop { case running, done }

    private static let backOff = ExpiringBackoff(first: .seconds(1), max: .seconds(60))

    private var start = Start.none
    private var backOff = Self.backOff
    /// The stops that are running or done, by sandbox ID.
    private var stops: [String: Stop] = [:]
    private(set) var stopRetryAt: Instant?

    var isStarting: Bool { self.start == .running }

    var startRetryAt: Instant? { if case .failed(let retryAt) = self.start { retryAt } else { nil } }

    func isStopping(_ id: String) -> Bool { self.stops[id] == .running }

    /// Returns the ready sandbox. If there is none, requests the next step toward one and returns nil.
    mutating func ensureReady(
        in observation: PodObservation,
        hasVolumes: Bool,
        now: Instant,
        into actions: inout [PodAction]
    ) -> ObservedSandbox? {
        let newest = observation.sandboxes.first
        if let newest, newest.isReady, !self.isStopping(newest.id) { return newest }
        guard !self.isStarting, !self.stops.values.contains(.running) else { return nil }
        // Whatever is left of a dead sandbox, its network above all, is cleared before there is a new one.
        let remains = self.standing(in: observation)
        if !remains.isEmpty {
            guard self.stopRetryAt ?? now <= now else { return nil }
            let text = "Pod sandbox changed, it will be killed and re-created."
            actions.append(.event(.normal("SandboxChanged", text)))
            self.stop(remains.reversed(), into: &actions)
            return nil
        }
        guard hasVolumes, self.startRetryAt ?? now <= now else { return nil }
        self.start = .running
        actions.append(.runSandbox(attempt: newest?.attempt.plus(1) ?? 0))
        return nil
    }

    /// - Returns: whether all are stopped.
    mutating func stopAll(in observation: PodObservation, now: Instant, into actions: inout [PodAction]) -> Bool {
        guard self.stopRetryAt ?? now <= now else { return false }
        let standing = self.standing(in: observation)
        self.stop(standing, into: &actions)
        return standing.isEmpty
    }

    mutating func didStart(
        _ result: Result<ObservedSandbox, OperationError>,
        now: Instant,
        into actions: inout [PodAction]
    ) {
        precondition(self.isStarting, "a sandbox's start ended with \(result) while it was \(self.start)")
        switch result {
        case .success:
            self.start = .none
            self.backOff = Self.backOff
        case .failure(let error):
            self.backOff.advance(failure: now, now: now)
            self.start = .failed(retryAt: self.backOff.retry(after: now))
            actions.append(.event(.warning("FailedCreatePodSandBox", "Failed to create pod sandbox: \(error)")))
        }
    }

    mutating func didStop(
        _ id: String,
        with result: Result<Void, OperationError>,
        now: Instant,
        into actions: inout [PodAction]
    ) {
        switch result {
        case .success: self.stops[id] = .done
        case .failure(let error):
            self.stops[id] = nil
            self.stopRetryAt = now + .seconds(2)
            actions.append(.event(.warning("FailedKillPod", "error killing pod: \(error)")))
        }
    }

    private func standing(in observation: PodObservation) -> [ObservedSandbox] {
        observation.sandboxes.filter { self.stops[$0.id] != .done }
    }

    private mutating func stop(_ sandboxes: [ObservedSandbox], into actions: inout [PodAction]) {
        for sandbox in sandboxes where !self.isStopping(sandbox.id) {
            self.stops[sandbox.id] = .running
            actions.append(.stopSandbox(id: sandbox.id))
        }
    }
}

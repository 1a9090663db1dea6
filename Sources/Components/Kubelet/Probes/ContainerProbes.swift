internal import Core
internal import KubernetesAPI

/// All probes of one running container. Liveness and readiness probes begin when the startup probe has succeeded.
struct ContainerProbes: Hashable, Sendable {
    /// The ID of the running container.
    let containerID: String
    /// The container is being stopped: only its readiness is still probed.
    var isStopping = false
    private var machines: [ProbeMachine]

    /// Creates the probes of a container that has run since `startedAt`. `wasStarted` and `wasReady` carry over the
    /// state from an earlier kubelet, so that a restart of the kubelet does not make the pod unready.
    init(
        _ container: CoreV1.Container,
        id: String,
        startedAt: Instant,
        wasStarted: Bool = false,
        wasReady: Bool = false
    ) {
        self.containerID = id
        self.machines = []
        if let probe = container.startupProbe {
            let verdict: ProbeMachine.Verdict = wasStarted ? .success : .unknown
            self.machines.append(ProbeMachine(.startup, probe, startedAt: startedAt, verdict: verdict))
        }
        if let probe = container.livenessProbe {
            self.machines.append(ProbeMachine(.liveness, probe, startedAt: startedAt))
        }
        if let probe = container.readinessProbe {
            let verdict: ProbeMachine.Verdict = wasReady ? .success : .unknown
            self.machines.append(ProbeMachine(.readiness, probe, startedAt: startedAt, verdict: verdict))
        }
    }

    /// True if the container has passed its startup probe, or has none.
    var isStarted: Bool { self.verdict(of: .startup) != .unknown && self.verdict(of: .startup) != .failure }

    /// True if the container is ready for traffic.
    var isReady: Bool { self.isStarted && self.verdict(of: .readiness) == .success }

    /// The probe that says the container must be restarted, if one does.
    var deadly: ProbeKind? {
        [.startup, .liveness].first { self.verdict(of: $0) == .failure }
    }

    /// The time at which the next probe is due.
    var nextRun: Instant? { self.active.compactMap(\.nextRun).min() }

    /// Returns the probes that are due now, and marks them as started.
    mutating func begin(now: Instant) -> [ProbeKind] {
        let active = Set(self.active.map(\.kind))
        var due: [ProbeKind] = []
        for index in self.machines.indices where active.contains(self.machines[index].kind) {
            if self.machines[index].begin(now: now) { due.append(self.machines[index].kind) }
        }
        return due
    }

    /// Records the outcome of a probe run, and returns what it counts as.
    mutating func finish(_ kind: ProbeKind, _ outcome: ProbeOutcome, now: Instant) -> ProbeOutcome {
        guard let index = self.machines.firstIndex(where: { $0.kind == kind }) else { return outcome }
        return self.machines[index].finish(outcome, now: now)
    }

    /// Returns a probe's verdict. A probe that is not defined counts as successful.
    private func verdict(of kind: ProbeKind) -> ProbeMachine.Verdict {
        self.machines.first { $0.kind == kind }?.verdict ?? .success
    }

    private var active: [ProbeMachine] {
        self.machines.filter { self.isStarted ? $0.kind != .startup : $0.kind == .startup }
            .filter { !self.isStopping || $0.kind == .readiness }
    }
}

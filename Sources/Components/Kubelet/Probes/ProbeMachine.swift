internal import Core
internal import KubernetesAPI

/// Decides when one probe of one running container runs next and what its outcomes amount to.
///
/// Transitions: unknown → success ⇄ failure, each after as many outcomes in a row as its threshold says.
struct ProbeMachine: Hashable, Sendable {
    /// The probe's overall result from its runs so far.
    enum Verdict: Hashable, Sendable, CaseIterable { case unknown, success, failure }

    /// The number of late timeouts that are excused between two successes.
    private static let excusesMax = 2
    /// Repeated runs fall on multiples of this time, so that the probes of several pods share one wake-up.
    private static let grid = Duration.milliseconds(250)

    let kind: ProbeKind
    private(set) var verdict: Verdict
    /// The time of the next run; nil while one is in flight.
    private(set) var nextRun: Instant?
    private let period: Duration
    private let successThreshold: Int32
    private let failureThreshold: Int32
    /// The time after the start of a run by which a kubelet that is merely busy has noticed a timeout.
    private let noticeTime: Duration
    private var excuses = 0
    private var lastRun: Instant
    private var streak: Int32 = 0
    private var isStreakOfSuccess = false

    /// A probe of a container that started at `startedAt`. Its initial delay counts from there.
    init(_ kind: ProbeKind, _ probe: CoreV1.Probe, startedAt: Instant, verdict: Verdict = .unknown) {
        self.kind = kind
        self.verdict = verdict
        self.period = .seconds(Int64(max(1, probe.periodSeconds == 0 ? 10 : probe.periodSeconds)))
        self.successThreshold = max(1, probe.successThreshold)
        self.failureThreshold = probe.failureThreshold <= 0 ? 3 : probe.failureThreshold
        // The runtime reports a command's timeout only after it has killed the command.
        self.noticeTime = probe.timeout + .milliseconds(probe.handler.exec == nil ? 100 : 500)
        self.lastRun = startedAt
        self.nextRun = startedAt + .seconds(Int64(max(0, probe.initialDelaySeconds)))
    }

    /// Returns true if a run is due, and then marks it as started.
    mutating func begin(now: Instant) -> Bool {
        guard let nextRun = self.nextRun, nextRun <= now else { return false }
        self.nextRun = nil
        self.lastRun = now
        return true
    }

    /// Records the outcome of a run, and returns what it counts as.
    ///
    /// A timeout that is noticed long after it was due counts as an error: the kubelet was suspended or starved, and
    /// the container may well have answered. On a node that is always late, timeouts must count all the same.
    @discardableResult mutating func finish(_ outcome: ProbeOutcome, now: Instant) -> ProbeOutcome {
        self.nextRun = max(Self.onGrid(self.lastRun + self.period), now)
        switch outcome {
        case .timeout(let text) where now > self.lastRun + self.noticeTime && self.excuses < Self.excusesMax:
            self.excuses += 1
            return .error("the kubelet itself was stalled: \(text)")
        case .success, .warning:
            self.excuses = 0
            self.count(isSuccess: true)
        case .failure, .timeout: self.count(isSuccess: false)
        case .error: break
        }
        return outcome
    }

    /// Rounds a time up to the grid, or down if it has only just missed it, as a timer does.
    private static func onGrid(_ time: Instant) -> Instant {
        let past = Duration.nanoseconds(time.nanosecondsSinceEpoch % Self.grid.nanoseconds)
        return past < Self.grid / 5 ? time - past : time + (Self.grid - past)
    }

    private mutating func count(isSuccess: Bool) {
        if self.isStreakOfSuccess != isSuccess { self.streak = 0 }
        self.isStreakOfSuccess = isSuccess
        self.streak = min(self.streak + 1, Int32.max - 1)
        if isSuccess, self.streak >= self.successThreshold { self.verdict = .success }
        if !isSuccess, self.streak >= self.failureThreshold { self.verdict = .failure }
    }
}

extension CoreV1.Probe {
    var timeout: Duration { .seconds(Int64(max(1, self.timeoutSeconds))) }
}

internal import Core

/// The deadline of one probe run.
///
/// A failure that is noticed long after the deadline says nothing about the container, which may well have answered:
/// the kubelet was suspended or starved of CPU time.
struct ProbeTimer: Sendable {
    private let deadline: Instant

    /// - Parameter slack: how late the end of a run may be noticed on a machine that is merely busy.
    init(timeout: Duration, slack: Duration, startedAt start: Instant) {
        self.deadline = start + timeout + slack
    }

    /// The effective result for the container of a run that ended with `outcome` at `now`.
    func judge(_ outcome: ProbeOutcome, now: Instant) -> ProbeOutcome {
        guard case .failure(let text) = outcome, now > self.deadline else { return outcome }
        return .error("the kubelet itself was stalled: \(text)")
    }
}

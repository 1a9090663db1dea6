internal import Core

/// The time that one run of a probe has.
///
/// A failure that is noticed long after that time says nothing about the container, which may well have answered: this
/// process was suspended, or starved of processor time.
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

package import Core

/// The result of a reconcile: the actions a controller requests.
package struct Reconciliation: Sendable {
    /// The writes, in order. The first failure ends the attempt, and the key is retried later.
    package var writes: [Write] = []
    /// Returns a final status write, which is made whether or not `writes` succeeded. It receives the failure, if any.
    package var conclusion: (@Sendable (_ failure: String?) -> Write?)?
    /// Events to record regardless of the writes' outcome.
    package var events: [EventNote] = []
    /// A failure to log that did not come from a write.
    package var warning: String?
    /// Requests to send first. If set, only this reconciliation's events and warning are used; the reconciliation
    /// derived from the answers replaces the rest.
    package var inquiry: Inquiry?
    /// The time to requeue, even if nothing changes.
    package var requeueAt: Instant?
    /// The reason why the work cannot be done now: after the writes, the key is retried with backoff.
    package var failure: String?

    /// Creates a reconciliation that does nothing.
    package init() {}

    /// Creates a reconciliation that makes these writes.
    package init(_ writes: [Write]) {
        self.writes = writes
    }

    /// Creates a reconciliation that only retries with backoff.
    package init(failure: String) {
        self.failure = failure
    }

    /// Requeues the key no later than `moment`.
    package mutating func requeue(at moment: Instant) {
        self.requeueAt = self.requeueAt.map { min($0, moment) } ?? moment
    }
}

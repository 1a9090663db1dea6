package import Core

/// The result of a reconcile: the actions a controller requests.
package struct Reconciliation: Sendable {
    /// In this order; the first that fails ends the attempt, and the work is tried again later.
    package var writes: [Write] = []
    /// The write that follows them whatever became of them: a status. It is given what went wrong.
    package var conclusion: (@Sendable (_ failure: String?) -> Write?)?
    /// Events to record regardless of the writes' outcome.
    package var events: [EventNote] = []
    /// A failure to log, of something that is no write.
    package var warning: String?
    /// Requests to send first; if set, the reconciliation derived from them replaces all of this one but its events
    /// and its warning.
    package var inquiry: Inquiry?
    /// The time to requeue, even if nothing changes.
    package var requeueAt: Instant?
    /// The reason why the work cannot be done now: after the writes, the key is retried with backoff.
    package var failure: String?

    /// Nothing to do.
    package init() {}

    /// Only these writes.
    package init(_ writes: [Write]) {
        self.writes = writes
    }

    /// Only a retry with backoff.
    package init(failure: String) {
        self.failure = failure
    }

    /// Looks again at `moment` at the latest.
    package mutating func requeue(at moment: Instant) {
        self.requeueAt = self.requeueAt.map { min($0, moment) } ?? moment
    }
}

/// The result of a reconcile: the actions that a controller requests.
public struct Reconciliation: Sendable {
    /// The writes, in order. The first that fails ends the attempt, and the key is retried with backoff.
    public var writes: [Write] = []
    /// Returns a final status write, which is made whether or not ``writes`` succeeded. It gets the failure, if any.
    public var conclusion: (@Sendable (_ failure: ReconcileError?) -> Write?)?
    /// Events to record regardless of the writes' outcome.
    public var events: [EventNote] = []
    /// A problem to log, which a retry would not solve.
    public var warning: String?
    /// The time at which to reconcile the key again, even if nothing changes.
    public var requeueAt: Instant?
    /// The reason why the work cannot be finished now. After the writes, the key is retried with a backoff that doubles
    /// from 5 milliseconds to 1,000 seconds.
    public var failure: ReconcileError?
    /// I/O to do first, whose outcome gives the rest of the decision.
    package var inquiry: Inquiry?

    /// Creates a reconciliation that does nothing.
    public init() {}

    /// Creates a reconciliation that makes these writes.
    public init(_ writes: [Write]) {
        self.writes = writes
    }

    /// Creates a reconciliation that only retries with backoff.
    public init(failure: String) {
        self.failure = ReconcileError(failure)
    }

    /// Requeues the key no later than `moment`.
    public mutating func requeue(at moment: Instant) {
        self.requeueAt = self.requeueAt.map { min($0, moment) } ?? moment
    }
}

/// The reason why a reconcile has failed, after which its key is retried with backoff.
///
/// ``Reconciliation/conclusion`` gets it, and can look at the error behind it:
///
/// ```swift
/// var result = Reconciliation()
/// result.conclusion = { failure in
///     if let error = failure?.cause as? StatusError, error.isForbidden { print("A quota may be used up.") }
///     return nil
/// }
/// ```
public struct ReconcileError: Error, Sendable, CustomStringConvertible {
    /// The kinds of failure.
    public enum Code: Sendable, Hashable {
        /// A write has failed. The cause is a `StatusError`, a `ClientError` or an `ObjectCodingError`.
        case writeFailed
        /// The work of ``Reconciliation/performing(timeout:_:)`` has thrown the cause.
        case workFailed
        /// The controller has given a reason of its own, or its work has taken too long.
        case unfinished
        /// The controller has read a kind that is not among its ``Controller/watches``, so its decision was discarded.
        case unwatchedKind
    }

    /// The kind.
    public let code: Code
    /// The failure in one line, for a log or a status.
    public let description: String
    /// The underlying error, if any.
    public let cause: (any Error)?

    /// Creates a controller's own reason why its work cannot be finished now.
    public init(_ reason: String) {
        self.code = .unfinished
        self.description = reason
        self.cause = nil
    }

    /// Wraps an error, and takes its text.
    package init(_ code: Code, cause: any Error) {
        self.code = code
        self.description = "\(cause)"
        self.cause = cause
    }

    /// Returns nil unless the check has noticed a read of a kind that is not watched.
    package init?(_ check: ReadCheck?) {
        guard let kind = check?.unwatchedKind else { return nil }
        self.code = .unwatchedKind
        self.description = "the controller reads the kind \(kind) without watching it: add .reading to its watches"
        self.cause = nil
    }
}

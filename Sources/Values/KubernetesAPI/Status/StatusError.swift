/// A failed request. The server sends it as a `Status`, and a client throws it when it receives one.
public struct StatusError: Error, Hashable, Sendable {
    /// The `Status` sent to the client.
    public var status: MetaV1.Status

    /// Wraps what a server answered.
    public init(_ status: MetaV1.Status) {
        self.status = status
    }

    /// Creates a failure. The HTTP status code defaults to that of the reason.
    public init(
        _ reason: MetaV1.StatusReason,
        _ message: String,
        details: MetaV1.StatusDetails? = nil,
        code: Int? = nil
    ) {
        self.status = MetaV1.Status {
            $0.status = "Failure"
            $0.message = message
            $0.reason = reason
            $0.details = details
            $0.code = Int32(clamping: code ?? reason.httpStatus)
        }
    }

    /// The reason, which may be one that this version has no name for.
    public var reason: MetaV1.StatusReason { self.status.reason }
    /// The text that people read.
    public var message: String { self.status.message }
    /// The HTTP status.
    public var code: Int { Int(self.status.code) }
}

extension StatusError: CustomStringConvertible {
    public var description: String { self.status.message }
}

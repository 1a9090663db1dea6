/// A failure to send a request or to read its response. Error responses are `StatusError`s.
public struct ClientError: Error, Sendable {
    /// The kinds of failure.
    public enum Code: String, Sendable, CaseIterable {
        /// The configuration names no server or holds broken credentials.
        case invalidConfiguration
        /// The kubeconfig has no context of the given name.
        case unknownContext
        /// The kubeconfig's credential plugin gave no credentials.
        case credentialPlugin
        /// No connection could be made, so that the request was not sent.
        case unreachable
        /// The connection broke or the time ran out. The server may or may not have acted on the request.
        case interrupted
        /// A command could not be run in a container, or wrote more than its limit.
        case commandFailed
        /// The kind is not one that the API server serves.
        case unknownResource
        /// The connection could not be upgraded to WebSocket.
        case cannotUpgrade
        /// The answer is not what was asked for.
        case malformedResponse
    }

    /// The kind.
    public var code: Code
    /// The failed operation and its target.
    public var message: String
    /// The underlying error, if any.
    public var cause: (any Error)?

    /// An error.
    package init(_ code: Code, _ message: String, cause: (any Error)? = nil) {
        self.code = code
        self.message = message
        self.cause = cause
    }
}

extension ClientError: CustomStringConvertible {
    /// The code, the message and the cause in one line.
    public var description: String {
        self.cause.map { "\(self.code.rawValue): \(self.message): \($0)" } ?? "\(self.code.rawValue): \(self.message)"
    }
}

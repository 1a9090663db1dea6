package import NIOCore

/// Answers requests.
package protocol HTTPHandler: Sendable {
    /// Answers one request. Runs in a task of its own, which is cancelled when the peer goes away. If it returns
    /// without having finished the response, the server resets the exchange (or answers 500 if nothing was sent).
    func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async

    /// A fast path that answers a fully received request without a task of its own; nil, the default, leaves the
    /// request to `handle`.
    func directAnswer(to request: HTTPServerRequest) -> HTTPDirectAnswer?

    /// The priority of the handler's task; nil, the default, for the usual one. Each priority has its own threads, so
    /// tasks of a higher priority never wait for the others.
    func priority(of request: HTTPServerRequest) -> TaskPriority?
}

/// Answers a request with its whole body. Called on the event loop of the connection: it must not wait for anything,
/// but may keep the response and answer later from anywhere.
package typealias HTTPDirectAnswer = @Sendable (ByteBuffer, HTTPDirectResponse) -> Void

extension HTTPHandler {
    /// Nothing is answered directly.
    package func directAnswer(to request: HTTPServerRequest) -> HTTPDirectAnswer? { nil }

    /// Gives every request the default priority.
    package func priority(of request: HTTPServerRequest) -> TaskPriority? { nil }
}

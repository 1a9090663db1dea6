internal import NIOCore
internal import Transport

/// The destination of a call's response: an HTTP client or an in-process caller.
protocol GRPCResponse: Sendable {
    /// True if the call's deadline has passed.
    var isExpired: Bool { get }
    /// True if nothing more can be sent.
    var isOver: Bool { get }
    func sendHead(status: Int, headers: HTTPHeaders) async throws
    /// Sends a message with its length prefix. Suspends on backpressure.
    func write(_ message: ByteBuffer) async throws
    /// Sends a message with its prefix if that needs no waiting; otherwise does nothing and returns false.
    func offer(_ message: ByteBuffer) -> Bool
    func finish(trailers: HTTPHeaders?) async throws
    func respond(status: Int, headers: HTTPHeaders, body: ByteBuffer?, trailers: HTTPHeaders?) async throws
}

extension HTTPResponseWriter: GRPCResponse {}

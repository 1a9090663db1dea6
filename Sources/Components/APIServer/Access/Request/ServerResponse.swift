internal import NIOCore
internal import Transport

/// The answer to a request, apart from how it goes out.
struct ServerResponse: Sendable {
    enum Body: Sendable {
        case whole(ByteBuffer)
        /// Too large to be in memory at once, but of an end that is known when it begins.
        case pieces(any ResponsePieces)
        /// Written piece by piece once the head is out.
        case stream(StreamContent, @Sendable (any ResponseStream) async throws -> Void)
        /// The whole exchange is in another's hands, head included. Throws only before anything was answered.
        /// Returns the status code that was sent.
        case forwarded(@Sendable (HTTPServerRequest, HTTPResponseWriter) async throws -> Int)
    }

    /// The kind of content in a stream's chunks.
    enum StreamContent: Sendable {
        /// Each is an event in a line of text.
        case textEvents
        /// Each is an event in protobuf with its length before it.
        case binaryEvents
        /// They say nothing by their bounds.
        case bytes
    }

    var status: Int
    var headers: HTTPHeaders
    var body: Body
    /// The request's place, which it keeps until the body is sent.
    var ticket: FlowTicket?

    init(status: Int = 200, headers: HTTPHeaders = [:], body: Body) {
        self.status = status
        self.headers = headers
        self.body = body
    }

    init(status: Int = 200, contentType: String, bytes: [UInt8]) {
        self.init(status: status, headers: ["content-type": contentType], body: .whole(ByteBuffer(bytes: bytes)))
    }

    static func text(_ text: String, status: Int = 200) -> ServerResponse {
        ServerResponse(status: status, contentType: "text/plain; charset=utf-8", bytes: Array(text.utf8))
    }
}

/// Takes the pieces of an answer.
protocol ResponseStream: Sendable {
    /// Suspends while the peer is too far behind.
    func write(_ bytes: ByteBuffer) async throws
    /// Cancels the answering task after `timeout`; what was written until then is a whole answer.
    func cancel(after timeout: Duration)
}

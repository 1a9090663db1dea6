internal import NIOCore
internal import Transport

/// The response to a request, independent of its transport.
struct ServerResponse: Sendable {
    enum Body: Sendable {
        case whole(ByteBuffer)
        /// A finite body that is too large to hold in memory.
        case pieces(any ResponsePieces)
        /// A stream that is written piece by piece after the headers are sent.
        case stream(StreamContent, @Sendable (any ResponseStream) async throws -> Void)
        /// A closure handles the whole exchange, including the headers, and returns the status code that it sent. It
        /// throws only before anything was sent.
        case forwarded(@Sendable (HTTPServerRequest, HTTPResponseWriter) async throws -> Int)
    }

    /// The kind of content in a stream's chunks.
    enum StreamContent: Sendable {
        /// Each chunk is an event as a line of text.
        case textEvents
        /// Each chunk is a length-prefixed protobuf event.
        case binaryEvents
        /// The chunks are plain bytes whose boundaries have no meaning.
        case bytes
    }

    var status: Int
    var headers: HTTPHeaders
    var body: Body
    /// The request's flow control ticket, which is held until the body is sent.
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

/// The destination of a streamed response.
protocol ResponseStream: Sendable {
    /// Suspends while the peer is too far behind.
    func write(_ bytes: ByteBuffer) async throws
    /// Writes several chunks, together if the transport can.
    func write(contentsOf chunks: [ByteBuffer]) async throws
    /// Cancels the responding task after `timeout`; the response then ends normally with what was written.
    func cancel(after timeout: Duration)
}

extension ResponseStream {
    func write(contentsOf chunks: [ByteBuffer]) async throws {
        for chunk in chunks { try await self.write(chunk) }
    }
}

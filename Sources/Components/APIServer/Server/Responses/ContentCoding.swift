internal import NIOCore
internal import Streams
internal import Transport

/// Compresses large responses for clients that accept it. As in Kubernetes, it favors speed over size.
enum ContentCoding {
    /// Smaller answers are not worth the time.
    private static let bytesMin = 128 * 1024

    /// True if a response of this size, or of unknown size, is to be compressed.
    static func compresses(_ request: ServerRequest, bytes: Int = .max) -> Bool {
        bytes > Self.bytesMin && (request.info.isResourceRequest || Self.isDocument(request))
            && Self.accepts(request.headers)
    }

    /// The whole body compressed.
    static func compress(_ body: ByteBuffer) -> ByteBuffer {
        var stream = GzipStream()
        var bytes = stream.compress(body)
        bytes.writeImmutableBuffer(stream.finish())
        return bytes
    }

    /// Returns a body that is kept compressed in the coding that the client gets, and sets the headers for it.
    static func body(_ kept: Gzipped, for request: ServerRequest, headers: inout HTTPHeaders) -> ByteBuffer {
        guard Self.compresses(request, bytes: kept.count) else { return kept.decompressed() }
        Self.tell(&headers)
        return ByteBuffer(bytes: kept.compressed)
    }

    /// Sends all pieces compressed as one stream.
    static func compress(_ pieces: any ResponsePieces, into response: HTTPResponseWriter) async throws {
        var pieces = pieces
        var stream = GzipStream()
        while let piece = try await pieces.next() {
            let bytes = stream.compress(piece)
            if bytes.readableBytes > 0 { try await response.write(bytes) }
        }
        try await response.write(stream.finish())
    }

    /// Sets the headers of a compressed response.
    static func tell(_ headers: inout HTTPHeaders) {
        headers.set("content-encoding", "gzip")
        headers.append("vary", "Accept-Encoding")
    }

    private static func isDocument(_ request: ServerRequest) -> Bool {
        ["/openapi/", "/api", "/apis"].contains(where: request.info.path.hasPrefix)
    }

    private static func accepts(_ headers: HTTPHeaders) -> Bool {
        (headers.first("accept-encoding") ?? "").split(separator: ",").contains { item in
            let parts = item.split(separator: ";").map { $0.filter { $0 != " " } }
            return parts.first == "gzip" && !parts.dropFirst().contains { $0 == "q=0" || $0 == "q=0.0" }
        }
    }
}

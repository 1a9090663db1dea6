internal import NIOCore

/// The outgoing body of one stream, which nghttp2 reads when the flow-control windows have room.
final class HTTP2Outgoing {
    private var chunks = ChunkQueue()
    /// True if no more chunks will come.
    private(set) var isEnded = false
    /// Fields to send after the last chunk.
    private(set) var trailers: [HTTP2Field] = []
    /// True if the body is deferred: nghttp2 was told there is no data now and waits to be resumed.
    var isDeferred = false

    var bytes: Int { self.chunks.bytes }

    func append(_ chunk: ByteBuffer) {
        self.chunks.append(chunk)
    }

    func end(trailers: [HTTP2Field]) {
        self.isEnded = true
        self.trailers = trailers
    }

    /// Discards the body, including its end and its trailers.
    func drop() {
        self.chunks.removeAll()
        // An emptied body that still counted as ended would look complete to nghttp2.
        self.isEnded = false
        self.trailers = []
    }

    /// Moves the first `count` bytes into `output`. The body must hold at least that many.
    func move(_ count: Int, to output: inout HTTP2Output) {
        precondition(count <= self.bytes, "DATA frame of \(count) bytes from a body of \(self.bytes)")
        var left = count
        while left > 0, let chunk = self.chunks.popFirst(upTo: left) {
            left -= chunk.readableBytes
            output.append(chunk)
        }
    }
}

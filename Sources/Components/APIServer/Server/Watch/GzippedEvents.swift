internal import NIOCore
internal import Streams

/// Compresses the events of a streaming list. As in Kubernetes, each write is a gzip member of its own
/// (RFC 1952 §2.2), so that a waiting watch holds no compressor.
struct GzippedEvents: ResponseStream {
    let base: any ResponseStream

    func write(_ bytes: ByteBuffer) async throws {
        try await self.write(contentsOf: [bytes])
    }

    func write(contentsOf chunks: [ByteBuffer]) async throws {
        try await self.base.write(Self.member(of: chunks))
    }

    func cancel(after timeout: Duration) {
        self.base.cancel(after: timeout)
    }

    @inline(never) private static func member(of chunks: [ByteBuffer]) -> ByteBuffer {
        var stream = GzipStream()
        // The compressor's buffers are mostly empty, and must not be what waits for a slow client.
        var member = ByteBuffer()
        for chunk in chunks { member.writeImmutableBuffer(stream.compress(chunk)) }
        // Go's reader holds back the data of a member's last block until the next member begins, so that one is empty.
        member.writeImmutableBuffer(stream.flush())
        member.writeImmutableBuffer(stream.finish())
        return member
    }
}

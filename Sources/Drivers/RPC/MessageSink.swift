internal import NIOCore

/// A sink for serialized messages: one direction of a gRPC or ttrpc call.
protocol MessageSink: Sendable {
    /// Sends a message. Suspends on backpressure.
    func send(_ message: [UInt8]) async throws
    /// Sends a message that already has its length prefix, if that needs no waiting. Otherwise returns false.
    func offer(framed message: ByteBuffer) -> Bool
    /// Ends the stream of messages.
    func finish() async throws
}

extension MessageSink {
    func offer(framed message: ByteBuffer) -> Bool { false }
}

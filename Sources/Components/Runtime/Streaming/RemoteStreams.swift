internal import NIOCore
internal import Transport

/// A client's standard streams, whatever protocol carries them. Output may be written by several tasks.
struct RemoteStreams: Sendable {
    /// Takes a piece of output; throws once the client is gone.
    typealias Sink = @Sendable (ByteBuffer) async throws -> Void

    /// The client's stdin; nil if there is none.
    var input: BytePipe?
    /// The terminal's sizes, as JSON documents one after the other.
    var resize: BytePipe?
    /// The client's stdout; nil if it was not requested.
    var output: Sink?
    var error: Sink?
    /// The loop that carries the bytes, which is the one that hosts the creating task, if any does.
    let eventLoop = TransportLoops.shared.any()
}

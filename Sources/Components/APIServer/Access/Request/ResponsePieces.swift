internal import NIOCore

/// An answer too large to be in memory at once: it is made piece by piece, as fast as the client takes it.
protocol ResponsePieces: Sendable {
    /// The next piece; nil after the last. What it throws breaks the answer off.
    mutating func next() async throws -> ByteBuffer?
}

internal import NIOCore

/// A response body too large to hold in memory. It is produced piece by piece, as fast as the client reads it.
protocol ResponsePieces: Sendable {
    /// Returns the next piece, or nil after the last. Throwing aborts the response.
    mutating func next() async throws -> ByteBuffer?
}

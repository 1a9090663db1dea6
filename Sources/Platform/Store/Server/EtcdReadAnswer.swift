internal import NIOCore

/// The answer to a read, framed.
enum EtcdReadAnswer: Sendable {
    /// The complete response.
    case whole(ByteBuffer)
    /// A response that is too large to hold in memory at once.
    case pieces(EtcdRangePieces)
}

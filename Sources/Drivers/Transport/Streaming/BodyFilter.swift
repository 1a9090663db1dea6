package import NIOCore

/// Changes a body on its way through a proxy.
package protocol BodyFilter {
    /// Filters the next body chunk and returns the bytes to forward; some may be buffered until more arrives.
    mutating func receive(_ bytes: ByteBuffer) -> ByteBuffer
    /// Flushes the buffered bytes at the end of the body.
    mutating func finish() -> ByteBuffer
}

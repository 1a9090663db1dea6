package import NIOCore

/// The input of a decoder that passes on slices. A buffer is copied whole if it changes while one of its slices lives.
extension ByteBuffer {
    /// Appends bytes that have arrived, without a copy if nothing is pending.
    package mutating func receive(_ bytes: ByteBuffer) {
        if self.readableBytes == 0 { self = bytes } else { self.writeImmutableBuffer(bytes) }
    }

    /// Keeps a copy of the unread bytes, and leaves the storage to the slices.
    package mutating func keepOnlyUnread() {
        guard self.readerIndex > 0 else { return }
        self = self.readableBytes == 0 ? ByteBuffer() : ByteBuffer(bytes: self.readableBytesView)
    }
}

package import NIOCore

extension Channel {
    /// Lets the reads of a busy stream grow to 256 KiB. Each piece has a fixed cost, whatever its size.
    package func readInBulk() {
        let allocator = AdaptiveRecvByteBufferAllocator(minimum: 64, initial: 2048, maximum: 256 << 10)
        _ = self.setOption(.recvAllocator, value: allocator)
        _ = self.setOption(.maxMessagesPerRead, value: 1)
    }
}

package import NIOCore

/// A FIFO queue of body chunks. It allocates no memory while it is empty, which is nearly always.
package struct ChunkQueue: Sendable {
    /// The number of consumed slots that may stay at the front before the queue is compacted.
    private static let gapMax = 32

    private var chunks: [ByteBuffer] = []
    private var start = 0
    /// The total size of all chunks in bytes.
    package private(set) var bytes = 0

    /// Creates an empty queue.
    package init() {}

    /// True if no chunks are queued.
    package var isEmpty: Bool { self.start == self.chunks.count }

    /// Adds a chunk at the end.
    package mutating func append(_ chunk: ByteBuffer) {
        self.chunks.append(chunk)
        self.bytes += chunk.readableBytes
    }

    /// Removes and returns the first chunk.
    package mutating func popFirst() -> ByteBuffer? {
        guard !self.isEmpty else { return nil }
        var chunk = ByteBuffer()
        swap(&chunk, &self.chunks[self.start])
        self.bytes -= chunk.readableBytes
        self.start += 1
        self.moveUp()
        return chunk
    }

    /// Removes and returns at most `count` bytes of the first chunk.
    package mutating func popFirst(upTo count: Int) -> ByteBuffer? {
        guard !self.isEmpty else { return nil }
        guard self.chunks[self.start].readableBytes > count else { return self.popFirst() }
        self.bytes -= count
        return self.chunks[self.start].readSlice(length: count)
    }

    /// Removes all chunks.
    package mutating func removeAll() {
        self = ChunkQueue()
    }

    private mutating func moveUp() {
        if self.isEmpty {
            precondition(self.bytes == 0, "\(self.bytes) bytes are left after all \(self.start) chunks")
            self.chunks.removeAll(keepingCapacity: true)
            self.start = 0
        } else if self.start >= Self.gapMax, self.start * 2 >= self.chunks.count {
            self.chunks.removeFirst(self.start)
            self.start = 0
        }
    }
}

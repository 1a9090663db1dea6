internal import Linux
internal import NIOCore
internal import Synchronization

/// One end of a pipe, which is closed explicitly.
final class PipeEnd: Sendable {
    private let descriptor: Mutex<Descriptor?>

    private init(_ descriptor: Descriptor) {
        self.descriptor = Mutex(descriptor)
    }

    /// The ends of a new pipe.
    static func pair() throws -> (reading: PipeEnd, writing: PipeEnd) {
        let pipe = try Descriptor.pipe()
        return (PipeEnd(pipe.reading), PipeEnd(pipe.writing))
    }

    /// Gives the descriptor away; nil when it is closed.
    func take() -> Descriptor? {
        self.descriptor.withLock { descriptor in
            defer { descriptor = nil }
            return descriptor
        }
    }

    /// Lets `body` have the descriptor, then closes it.
    func spend(_ body: (Descriptor) throws -> Void) throws {
        guard let descriptor = self.take() else { return }
        try body(descriptor)
    }

    /// Writes all of it, waiting for the reader.
    func write(_ bytes: ByteBuffer) throws {
        guard let descriptor = self.descriptor.withLock({ $0 }) else { return }
        try descriptor.writeAll(Array(bytes.readableBytesView))
    }

    /// Reads and discards input until the writer closes the pipe.
    static func drain(_ reading: Descriptor) throws {
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 64 << 10, alignment: 16)
        defer { buffer.deallocate() }
        while try reading.read(into: buffer) > 0 {}
    }

    func close() { _ = self.take() }
}

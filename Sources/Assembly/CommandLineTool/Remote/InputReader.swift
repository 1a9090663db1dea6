internal import Dispatch
internal import Linux
internal import NIOCore

/// Reads a descriptor that may block for long, such as a terminal. It waits on a thread outside the cooperative pool,
/// and stops when the calling task is cancelled. Only one task may read.
struct InputReader: Sendable {
    private static let chunkBytes = 64 * 1024

    private let source: Descriptor
    private let cancellation: (reading: Descriptor, writing: Descriptor)

    /// A reader of an open descriptor.
    init(_ source: Descriptor) throws {
        self.source = source
        self.cancellation = try Descriptor.pipe()
    }

    /// The next chunk of input; nil at EOF, on a read error, or when the task is cancelled.
    func next() async -> ByteBuffer? {
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                DispatchQueue.global().async { continuation.resume(returning: self.wait()) }
            }
        } onCancel: {
            // If the pipe is full, the cancellation has already been signalled.
            try? self.cancellation.writing.writeAll([0])
        }
    }

    private func wait() -> ByteBuffer? {
        var poller = Poller()
        _ = poller.add(self.source, for: .reading)
        let stop = poller.add(self.cancellation.reading, for: .reading)
        guard (try? poller.wait()) != nil, !poller.readiness(at: stop).contains(.reading) else { return nil }
        var bytes = ByteBuffer()
        let count = bytes.writeWithUnsafeMutableBytes(minimumWritableBytes: Self.chunkBytes) { buffer in
            (try? self.source.read(into: UnsafeMutableRawBufferPointer(rebasing: buffer[..<Self.chunkBytes]))) ?? 0
        }
        return count > 0 ? bytes : nil
    }
}

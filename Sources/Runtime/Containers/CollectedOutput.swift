internal import NIOCore
internal import Synchronization

/// A command's captured output. Beyond the limit the command keeps running and the rest is dropped. State: `Mutex`.
final class CollectedOutput: Sendable {
    /// Other runtimes cut there, too.
    private static let bytesMax = 16 << 20

    private let collected = Mutex<[UInt8]>([])

    var bytes: [UInt8] { self.collected.withLock { $0 } }

    func append(_ more: ByteBuffer) {
        self.collected.withLock { $0.append(contentsOf: more.readableBytesView.prefix(Self.bytesMax - $0.count)) }
    }
}

internal import Synchronization

/// The number of bytes of a copy received so far.
final class CopyProgress: Sendable {
    private let bytes = Mutex(0)

    var count: Int { self.bytes.withLock { $0 } }
    /// The first byte that is still to come, counted from one.
    var next: Int { self.count + 1 }

    func add(_ count: Int) { self.bytes.withLock { $0 += count } }
}

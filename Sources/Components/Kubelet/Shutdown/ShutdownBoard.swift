internal import Synchronization

/// The flag for an imminent node shutdown: set by the shutdown manager, read by pod admission and node status
/// reporting.
///
/// State: `Mutex`.
final class ShutdownBoard: Sendable {
    private let state = Mutex(false)

    var isShuttingDown: Bool {
        get { self.state.withLock { $0 } }
        set { self.state.withLock { $0 = newValue } }
    }
}

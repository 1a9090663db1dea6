internal import Synchronization

/// The node's current pressure conditions: set by the eviction manager, read by pod admission and node status
/// reporting.
///
/// State: `Mutex`.
final class NodePressureState: Sendable {
    private let state = Mutex<Set<NodePressure>>([])

    var pressures: Set<NodePressure> {
        get { self.state.withLock { $0 } }
        set { self.state.withLock { $0 = newValue } }
    }
}

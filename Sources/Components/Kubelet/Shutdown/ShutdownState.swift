internal import Synchronization

/// The progress of a node shutdown: set by the shutdown manager, read by pod admission and node status reporting.
///
/// State: atomics.
final class ShutdownState: Sendable {
    private let holds = Atomic(false)
    private let announces = Atomic(false)

    /// True if pods that arrive are not started.
    var holdsNewPods: Bool {
        get { self.holds.load(ordering: .sequentiallyConsistent) }
        set { self.holds.store(newValue, ordering: .sequentiallyConsistent) }
    }

    /// True if the Node is reported as not ready. Kubernetes' controllers then mark all its pods so.
    var isShuttingDown: Bool {
        get { self.announces.load(ordering: .sequentiallyConsistent) }
        set { self.announces.store(newValue, ordering: .sequentiallyConsistent) }
    }
}

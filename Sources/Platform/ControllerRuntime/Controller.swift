package import Core
package import KubernetesClient

/// Reconciles one kind of object with its spec. A controller only decides and has no side effects: the runner calls
/// `reconcile` when a watched object changes, and carries out the actions that it returns.
package protocol Controller: Sendable {
    /// The work queue key, usually that of an object.
    associatedtype Key: Hashable & Comparable & Sendable = ObjectKey

    /// The controller's name in logs: `replicaset-controller`.
    static var name: String { get }

    /// The component that its events come from; the controller's name unless it says otherwise.
    static var eventSource: String { get }

    /// The controller's watches, which map changes to work keys.
    var watches: [Watch<Key>] { get }

    /// Reconciles `key` and returns the actions to take. Called after every change that a watch maps to it, and
    /// possibly more often, so the result must follow from `world` and `now` alone. The world reflects all earlier
    /// writes of this process.
    func reconcile(_ key: Key, _ world: borrowing World, now: Instant) -> Reconciliation

    /// Runs `decide`, which takes a snapshot and reconciles one key. By default keys are reconciled concurrently. A
    /// controller that keeps state across keys takes a lock here, so that it never sees an older snapshot after a newer
    /// one.
    func withTurn(_ decide: () -> Reconciliation) -> Reconciliation
}

extension Controller {
    package static var eventSource: String { self.name }

    package func withTurn(_ decide: () -> Reconciliation) -> Reconciliation { decide() }
}

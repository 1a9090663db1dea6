/// Brings a cluster in line with the objects that describe it.
///
/// A controller only decides. An ``Operator`` calls ``reconcile(_:_:now:)`` when a watched object changes, carries out
/// the writes that it returns, and calls it again with backoff if one of them fails.
///
/// ```swift
/// struct Labeler: Controller {
///     static let name = "labeler"
///     let watches: [Watch<ObjectKey>] = [.objects(CoreV1.Pod.self)]
///
///     func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
///         guard var pod = world.get(CoreV1.Pod.self, key) else { return Reconciliation() }
///         guard pod.metadata.labels["team"] == nil else { return Reconciliation() }
///         pod.metadata.labels["team"] = key.namespace
///         return Reconciliation([.update(pod)])
///     }
/// }
/// ```
public protocol Controller: Sendable {
    /// The unit of work, usually the namespace and name of an object.
    associatedtype Key: Hashable & Comparable & Sendable = ObjectKey

    /// The controller's name in logs, metrics and managed fields, such as `replicaset-controller`.
    static var name: String { get }

    /// The component that the controller's events come from. The default is ``name``.
    static var eventSource: String { get }

    /// The kinds that the controller reads, and the keys that their changes affect.
    ///
    /// Reading any other kind fails the reconcile. The controller starts once all of its kinds are served.
    var watches: [Watch<Key>] { get }

    /// Returns the actions that bring one key up to date.
    ///
    /// It is called after every change that a watch maps to the key, and possibly more often, so the result must follow
    /// from `world` and `now` alone. It must not block: see ``Reconciliation/performing(timeout:_:)`` for I/O.
    ///
    /// - Parameters:
    ///   - key: The key to reconcile. Its object may have been deleted.
    ///   - world: A snapshot of the watched objects. It reflects all earlier writes that the controllers returned.
    ///   - now: The current time.
    func reconcile(_ key: Key, _ world: borrowing World, now: Instant) -> Reconciliation

    /// Runs `decide`, which takes a snapshot and reconciles one key.
    ///
    /// By default up to eight different keys are reconciled concurrently. A controller that keeps state across keys
    /// takes a lock here, so that it never sees an older snapshot after a newer one.
    func withTurn(_ decide: () -> Reconciliation) -> Reconciliation
}

extension Controller {
    /// The controller's name.
    public static var eventSource: String { self.name }

    /// Runs `decide` without a lock.
    public func withTurn(_ decide: () -> Reconciliation) -> Reconciliation { decide() }
}

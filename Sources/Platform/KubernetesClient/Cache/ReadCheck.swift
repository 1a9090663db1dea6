internal import Synchronization

/// Notices a read of a type that a controller does not watch, which `World` can only answer with nothing. State:
/// `Mutex`.
package final class ReadCheck: Sendable {
    private let watched: [InformerScope]
    private let unwatched = Mutex<String?>(nil)

    /// - Parameter watched: the scopes of the controller's types, without namespaces or selectors.
    package init(watched: [InformerScope]) {
        self.watched = watched
    }

    /// The kind of the first such read.
    package var unwatchedKind: String? { self.unwatched.withLock { $0 } }

    func noteRead<T: KubernetesObject>(of type: T.Type) {
        guard !self.watched.contains(InformerScope(type)) else { return }
        self.unwatched.withLock { $0 = $0 ?? T.groupVersionKind.kind }
    }
}

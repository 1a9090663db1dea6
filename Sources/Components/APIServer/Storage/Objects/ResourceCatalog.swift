internal import KubernetesAPI
internal import Synchronization

/// The resources currently served: the built-in ones and those added by CRDs.
final class ResourceCatalog: Sendable {
    private struct State {
        var resources: ResourceRegistry
        /// The number of changes so far, by which caches of derived data are invalidated.
        var version = 0
        var observers: [AsyncStream<Void>.Continuation] = []
    }

    private let builtIn: ResourceRegistry
    private let state: Mutex<State>

    /// Serves the built-in resources, with the parts that belong to features which are on.
    init(_ features: FeatureGates = FeatureGates()) {
        self.builtIn = .builtIn(with: features)
        self.state = Mutex(State(resources: self.builtIn))
    }

    /// The resources as they are now.
    var resources: ResourceRegistry { self.state.withLock { $0.resources } }

    /// A number that changes whenever the resources do.
    var version: Int { self.state.withLock { $0.version } }

    /// Replaces all served custom resources with these.
    func replace(custom: [ResourceDefinition]) {
        let resources = self.builtIn.adding(custom)
        let observers = self.state.withLock { state in
            state.resources = resources
            state.version += 1
            return state.observers
        }
        for observer in observers { observer.yield() }
    }

    /// Notifies the observer of every later change.
    func notify(_ observer: AsyncStream<Void>.Continuation) {
        self.state.withLock { $0.observers.append(observer) }
    }
}

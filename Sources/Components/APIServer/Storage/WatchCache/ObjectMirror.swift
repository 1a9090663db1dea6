internal import KubernetesAPI
internal import Store
internal import Synchronization

/// All objects of a kind in memory, a moment behind the store: for rules that every request needs.
final class ObjectMirror<T: TypedMessage>: Sendable {
    private let objects: ResourceStorage
    private let follower: CacheFollower
    private struct State {
        /// The objects by their namespace's key prefix, which ends with a slash, and then by their own key.
        var places: [[UInt8]: [[UInt8]: T]] = [:]
        var generation: UInt64 = 0

        subscript(key: [UInt8]) -> T? {
            get { self.places[Self.place(of: key)]?[key] }
            set {
                let place = Self.place(of: key)
                self.places[place, default: [:]][key] = newValue
                if self.places[place]?.isEmpty == true { self.places[place] = nil }
            }
        }

        private static func place(of key: [UInt8]) -> [UInt8] {
            Array(key.prefix(through: key.lastIndex(of: UInt8(ascii: "/")) ?? 0))
        }
    }

    private let state = Mutex(State())
    private let filled = StartGate()

    init(_ objects: ResourceStorage, _ watchCaches: WatchCaches) {
        self.objects = objects
        self.follower = CacheFollower(objects, watchCaches)
    }

    /// Every object, as last seen.
    var all: [T] {
        // No key path: one into a generic type is instantiated at each call.
        self.state.withLock { $0.places.values.flatMap { $0.values } }
    }

    /// Returns the objects of a namespace as last seen, or all objects of a cluster-scoped kind. They are not copied,
    /// so that every request can afford to scan them.
    func all(in namespace: String) -> Dictionary<[UInt8], T>.Values {
        let place = self.objects.codec.keys.range(namespace: namespace).start
        return self.state.withLock { $0.places[place] ?? [:] }.values
    }

    /// A number that rises with every change, for what is derived from the objects.
    var generation: UInt64 { self.state.withLock { $0.generation } }

    /// One object, as last seen.
    func find(namespace: String = "", name: String) -> T? {
        let key = self.objects.codec.keys.key(namespace: namespace, name: name)
        return self.state.withLock { $0[key] }
    }

    /// Returns once all that was in the store when `run()` began is here.
    func waitUntilFilled() async throws { try await self.filled.pass() }

    /// Follows the store until the task is cancelled.
    func run() async {
        await self.follower.run { all in
            self.state.withLock { state in
                state.places = [:]
                for (key, object) in all { state[key] = T(underlying: object) }
                state.generation += 1
            }
            self.filled.open()
        } change: { key, object in
            self.state.withLock { state in
                state[key] = object.map { T(underlying: $0) }
                state.generation += 1
            }
        }
    }
}

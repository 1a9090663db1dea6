internal import KubernetesAPI
internal import Synchronization

/// A cache of the APIServices, slightly behind the store, with the discovery results of their servers.
final class APIServices: Sendable {
    typealias APIService = APIRegistrationV1.APIService

    private struct State {
        var services: [[UInt8]: APIService] = [:]
        /// The APIServices backed by an aggregated API server, by "group/version".
        var remote: [String: APIService] = [:]
        /// Discovery results of the aggregated API servers, by APIService name.
        var offers: [String: RemoteVersion.Offer] = [:]
        var generation = 0
        var observers: [AsyncStream<Void>.Continuation] = []
    }

    let objects: ResourceStorage
    private let follower: CacheFollower
    private let filled = StartGate()
    private let state = Mutex(State())

    init(_ objects: ResourceStorage, _ watchCaches: WatchCaches) {
        self.objects = objects
        self.follower = CacheFollower(objects, watchCaches)
    }

    /// All APIServices, sorted by name.
    var all: [APIService] {
        self.state.withLock { Array($0.services.values) }.sorted { $0.metadata.name < $1.metadata.name }
    }

    /// The group versions of aggregated API servers, with their discovery results.
    var remote: [RemoteVersion] {
        self.state.withLock { state in
            state.remote.values.map { RemoteVersion(service: $0, offer: state.offers[$0.metadata.name]) }
        }.sorted { $0.service.metadata.name < $1.service.metadata.name }
    }

    /// A number that changes whenever the APIServices or their discovery results do.
    var generation: Int { self.state.withLock { $0.generation } }

    /// Returns the APIService of an aggregated group version; nil if the version is local or unknown.
    func remote(group: String, version: String) -> APIService? {
        self.state.withLock { $0.remote.isEmpty ? nil : $0.remote["\(group)/\(version)"] }
    }

    /// True once requests are routed by this version of the spec of `service`.
    func routes(by service: APIService) -> Bool {
        self.state.withLock { state in
            state.services.values.contains { $0.metadata.name == service.metadata.name && $0.spec == service.spec }
        }
    }

    /// Records the discovery result of an APIService.
    func note(_ offer: RemoteVersion.Offer, of name: String) {
        self.state.withLock { state in
            guard state.offers[name] != offer else { return }
            state.offers[name] = offer
            state.generation += 1
        }
    }

    /// Notifies the observer of every later change.
    func notify(_ observer: AsyncStream<Void>.Continuation) {
        self.state.withLock { $0.observers.append(observer) }
    }

    /// Returns once all that was in the store when `run()` began is here.
    func waitUntilFilled() async throws { try await self.filled.pass() }

    /// Follows the store until the task is cancelled.
    func run() async {
        await self.follower.run { all in
            self.update { $0.services = all.mapValues { APIService(underlying: $0) } }
            self.filled.open()
        } change: { key, object in
            self.update { $0.services[key] = object.map { APIService(underlying: $0) } }
        }
    }

    private func update(_ edit: (inout State) -> Void) {
        let observers = self.state.withLock { state in
            edit(&state)
            let remote = state.services.values.filter(\.isAggregated)
            state.remote = Dictionary(
                remote.map { ("\($0.spec.group)/\($0.spec.version)", $0) },
                uniquingKeysWith: { first, _ in first }
            )
            let names = Set(remote.map(\.metadata.name))
            state.offers = state.offers.filter { names.contains($0.key) }
            state.generation += 1
            return state.observers
        }
        for observer in observers { observer.yield() }
    }
}

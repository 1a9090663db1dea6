import ControllerTesting
import Testing

@testable import ControllerRuntime

struct UnwatchedKindTests {
    /// Deletes the Secret of its key if there is no such ConfigMap.
    private struct Sweeper: Controller {
        static let name = "sweeper"
        var watches: [Watch<ObjectKey>] = [.objects(CoreV1.Secret.self)]

        func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
            guard world.get(CoreV1.ConfigMap.self, key) == nil else { return Reconciliation() }
            return Reconciliation([.delete(CoreV1.Secret(metadata: .init(name: key.name, namespace: key.namespace)))])
        }
    }

    private let secret = CoreV1.Secret(metadata: .init(name: "a", namespace: "default"))

    @Test func aClusterInMemoryThrows() async throws {
        var cluster = InMemoryCluster(running: Sweeper())
        let error = await #expect(throws: ReconcileError.self) { try await cluster.perform(.create(self.secret)) }
        #expect(error?.code == .unwatchedKind && error?.description.contains("ConfigMap") == true)
        #expect(try cluster.list(CoreV1.Secret.self).count == 1)
    }

    @Test func theKeysOfAWatchAreCheckedToo() async {
        let watch = Watch(CoreV1.Secret.self) { _, world in world.list(Bucket.self).map { ObjectKey($0.metadata) } }
        var cluster = InMemoryCluster(running: Sweeper(watches: [watch]))
        await #expect(throws: ReconcileError.self) { try await cluster.perform(.create(self.secret)) }
    }

    @Test(arguments: [false, true]) func anOperatorDiscardsTheDecision(isWatched: Bool) async throws {
        var sweeper = Sweeper()
        if isWatched { sweeper.watches.append(.reading(CoreV1.ConfigMap.self)) }
        let client = try KubernetesClient(ClientConfiguration(server: "http://127.0.0.1:1"))
        let clock = SystemWallClock()
        let runner = ControllerRunner(
            sweeper,
            namespace: "default",
            checksReads: true,
            client: client,
            informers: SharedInformers(client: client),
            recorder: EventRecorder(client: client, component: "test", clock: clock, logger: client.logger),
            clock: clock,
            logger: client.logger
        )
        let decision = await runner.decide(ObjectKey(self.secret.metadata), now: clock.now())
        #expect(decision.writes.count == (isWatched ? 1 : 0))
        #expect(decision.failure?.code == (isWatched ? nil : .unwatchedKind))
    }
}

import Core
import KubernetesAPI
import KubernetesClient
import Logging
import Testing
import Wire

@testable import ControllerRuntime
@testable import Controllers

struct SnapshotTests {
    private struct Unreachable: APITransport {
        func send(_ request: APIRequest) async throws -> APIResponse { throw CancellationError() }
    }

    /// Lets an informer write in the middle of a reconcile, which under the informers' lock could not return.
    private struct Interrupted: Controller {
        static let name = "interrupted"
        let informers: SharedInformers

        var watches: [Watch<ObjectKey>] { [.objects(CoreV1.Pod.self)] }

        func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
            self.informers.observe(written: SnapshotTests.pod(key.name), in: CoreV1.Pod.resource)
            return Reconciliation(world.list(CoreV1.Pod.self, namespace: "default").map { Write.update($0) })
        }
    }

    private static func pod(_ name: String, version: Int = 1) -> Message {
        CoreV1.Pod {
            $0.metadata.namespace = "default"
            $0.metadata.name = name
            $0.metadata.resourceVersion = "\(version)"
        }.underlying
    }

    @Test func informersWriteDuringAReconcileWhichKeepsItsSnapshot() async {
        let client = KubernetesClient(transport: Unreachable())
        let clock = SystemWallClock()
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let informers = SharedInformers(client: client, clock: clock, seed: 1, logger: logger)
        let runner = ControllerRunner(
            Interrupted(informers: informers),
            client: client,
            informers: informers,
            recorder: EventRecorder(client: client, component: "test", clock: clock, logger: logger),
            clock: clock,
            logger: logger
        )
        for number in 0..<50 {
            let decision = await runner.decide(ObjectKey(name: "pod-\(number)"), now: clock.now())
            #expect(decision.writes.count == number)
        }
    }

    @Test func tombstonesOutliveOneGenerationButNotTwo() {
        var store = ObjectStore()
        for number in 0...8192 {
            let key = ObjectKey(namespace: "default", name: "\(number)")
            _ = store.remove(key, final: Self.pod(key.name, version: 2))
        }
        for name in ["4095", "4096", "8192"] { _ = store.upsert(Self.pod(name, version: 1)) }
        #expect(store.keys.map(\.name) == ["4095"])
    }
}

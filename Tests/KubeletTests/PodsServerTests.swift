import Core
import KubernetesAPI
import RPC
import RPCMessages
import Testing
import Transport
import Wire

@testable import Kubelet

/// The pods API.
struct PodsServerTests {
    private typealias Service = PodsAPI.PodsService

    /// Serves the pods of a manager that does not run them.
    private func serve(_ body: (PodManager, GRPCClient) async throws -> Void) async throws {
        try await TestRuntime.run(GRPCRouter()) { tools in
            let admission = PodAdmission(
                context: tools.context,
                cluster: NoCluster(),
                pressure: NodePressureState(),
                shutdown: ShutdownState(),
                sysctls: SysctlAllowList(),
                resources: nil
            )
            let pods = PodManager(tools: tools, admission: admission, references: nil)
            try await ContainerListener.run(PodsServer(context: tools.context, pods: pods).makeRouter()) { port in
                let address = HTTPEndpoint.tcp(host: "127.0.0.1", port: Int(port))
                let http = try HTTPClient(endpoint: address, logger: ContainerListener.logger)
                try await http.shuttingDown { try await body(pods, GRPCClient(http: http)) }
            }
        }
    }

    private static func pod(_ uid: String) -> CoreV1.Pod {
        var pod = makePod("c")
        pod.metadata.uid = uid
        return pod
    }

    @Test(.timeLimit(.minutes(1))) func podsAreToldOnceAllAreKnownAndNotAsReady() async throws {
        try await self.serve { pods, client in
            func get(_ uid: String) async throws -> CoreV1.Pod {
                let answer = try await client.call(Service.getPod, PodsAPI.GetPodRequest { $0.podUid = uid })
                return try CoreV1.Pod(protobuf: answer.pod)
            }
            var ready = Self.pod("b")
            ready.status.conditions = [
                CoreV1.PodCondition {
                    $0.type = .ready
                    $0.status = .true
                }
            ]
            for pod in [ready, Self.pod("a")] { pods.update(pod) }
            let early = await #expect(throws: GRPCStatus.self) { try await get("a") }
            #expect(early?.code == .failedPrecondition)
            pods.didReceiveAllPods()
            let list = try await client.call(Service.listPods, PodsAPI.ListPodsRequest())
            #expect(try list.pods.map { try CoreV1.Pod(protobuf: $0).metadata.uid } == ["a", "b"])
            let status = try await get("b").status
            #expect(status.phase == .pending && status.conditions.map(\.status) == [.false])
            let missing = await #expect(throws: GRPCStatus.self) { try await get("x") }
            #expect(missing?.code == .notFound && missing?.message == "pod with UID x not found")
        }
    }

    @Test(.timeLimit(.minutes(1))) func aWatchHasThePresentPodsAndThenTheirChanges() async throws {
        try await self.serve { pods, client in
            pods.update(Self.pod("a"))
            pods.didReceiveAllPods()
            let reader = client.serverStream(Service.watchPods, PodsAPI.WatchPodsRequest())
            func expectNext(_ type: PodsAPI.EventType, _ uid: String, containers: Int) async throws {
                let event = try #require(try await reader.next())
                let pod = try CoreV1.Pod(protobuf: event.pod)
                #expect(event.type == type && pod.metadata.uid == uid && pod.spec.containers.count == containers)
            }
            try await expectNext(.added, "a", containers: 1)
            try await expectNext(.initialSyncComplete, "", containers: 0)
            for uid in ["a", "b"] { pods.update(Self.pod(uid)) }
            pods.remove(uid: "a")
            try await expectNext(.added, "b", containers: 1)
            try await expectNext(.deleted, "a", containers: 0)
        }
    }

    @Test(.timeLimit(.minutes(1))) func aWatcherThatFallsBehindIsDropped() async {
        let feed = PodFeed()
        var pod = Self.pod("a")
        var reads = 0
        func change() {
            pod.metadata.generation += 1
            feed.update(uid: "a") {
                reads += 1
                return pod
            }
        }
        change()
        #expect(reads == 0, "no pod is read without a watcher")
        let present = [pod]
        await feed.watch(from: { present }) { _, events in
            for _ in 1...500 { change() }
            var types: [PodsAPI.EventType] = []
            for await event in events { types.append(event.type) }
            #expect(types == Array(repeating: .modified, count: PodFeed.backlogMax))
        }
        #expect(reads == PodFeed.backlogMax + 1)
    }
}

import KubernetesAPI
import RPC
import RPCMessages
import Testing
import Wire

@testable import Kubelet

struct PodRunnerTests {
    @Test(.timeLimit(.minutes(1))) func aPodThatChangesBeforeItIsLetInRunsAsItIsThen() async throws {
        let (looks, look) = AsyncStream<Void>.makeStream()
        let router = GRPCRouter()
        router.register(CRI.RuntimeService.listPodSandbox) { _, _ in
            look.yield()
            return CRI.ListPodSandboxResponse()
        }
        try await TestRuntime.run(router) { tools in
            let runner = PodRunner(makePod("old"), tools: tools)
            runner.send(.desired(makePod("new")))
            await withTaskGroup(of: Void.self) { group in
                group.addTask { await runner.run(rejection: nil) }
                // By the first look at the runtime all that was known before has been told.
                for await _ in looks { break }
                runner.send(.objectDeleted)
                await group.waitForAll()
            }
            #expect(runner.pod.spec.containers.map(\.name) == ["new"])
        }
    }
}

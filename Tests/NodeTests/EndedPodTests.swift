import KubernetesAPI
import Linux
import TestSupport
import Testing
import Wire

@testable import Kubelet

/// What is left on the node of pods that have ended.
@Suite(.isolatedRoot) struct EndedPodTests {
    @Test func anEndedPodKeepsItsContainersUntilTheNodeIsShort() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            try await KubeletFixture.run(runtime, KubeletFixture.Cluster()) { kubelet in
                let done = kubelet.pod("done", "echo done") { $0.spec.restartPolicy = "Never" }
                let evicted = kubelet.pod("evicted", "trap 'exit 0' TERM; sleep 600 & wait")
                for pod in [done, evicted] { kubelet.pods.update(pod) }
                _ = try await kubelet.wait(for: evicted) { $0.phase == "Running" }
                let end = PodEnd(reason: PodEnd.evicted, message: "", grace: .seconds(1), isDisruption: true)
                kubelet.pods.end(uid: evicted.metadata.uid, end)
                _ = try await kubelet.wait(for: evicted) { $0.phase == "Failed" }
                _ = try await kubelet.wait(for: done) { $0.phase == "Succeeded" }

                let collector = ContainerCollector(context: kubelet.context, pods: kubelet.pods)
                /// The pods that the runtime still has, once there are so few; their sandboxes may be about to stop.
                func left(_ count: Int, isShort: Bool) async throws -> [String] {
                    try await eventualValue("at most \(count) must be left") {
                        await collector.collect(isShort: isShort)
                        let sandboxes = try await kubelet.context.cri.listPodSandboxes()
                        return sandboxes.count <= count ? sandboxes.map(\.metadata.name) : nil
                    }
                }
                #expect(try await left(1, isShort: false) == ["done"])
                #expect(try Files.names(in: runtime.scratch + "/logs") == ["default_done_uid-done"])
                #expect(try await kubelet.log(done) == "done\n")
                #expect(try await left(0, isShort: true).isEmpty)
                #expect(try await kubelet.context.cri.listContainers().isEmpty)
                #expect(kubelet.pods.pod(uid: done.metadata.uid)?.status.phase == "Succeeded")
                for pod in [done, evicted] { try await kubelet.delete(pod) }
            }
        }
    }
}

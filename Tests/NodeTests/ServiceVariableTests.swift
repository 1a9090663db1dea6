import KubernetesAPI
import Synchronization
import TestSupport
import Testing
import Wire

@testable import Kubelet

@Suite(.isolatedRoot) struct ServiceVariableTests {
    @Test func aContainerWaitsUntilTheServicesAreKnown() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            cluster.state.withLock { $0.services = nil }
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                let pod = kubelet.pod("early", "sleep 600")
                kubelet.pods.update(pod)
                try await cluster.awaitEvent("services have not yet been read at least once, cannot construct envvars")
                cluster.state.withLock { $0.services = [] }
                kubelet.pods.referencesChanged(uids: [pod.metadata.uid])
                _ = try await kubelet.wait(for: pod) { $0.phase == "Running" }
                try await kubelet.delete(pod)
            }
        }
    }
}

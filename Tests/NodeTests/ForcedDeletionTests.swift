import KubernetesAPI
import Synchronization
import TestSupport
import Testing
import Wire

@testable import Kubelet

/// Pods whose objects are gone before anything of them has ended: `kubectl delete --force`.
@Suite(.isolatedRoot, .serialized) struct ForcedDeletionTests {
    /// Nodes may not even ask for pods that are not theirs, and what is gone is nobody's.
    @Test func theKubeletForgetsThem() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                let pod = kubelet.pod("forced", "sleep 1000")
                try await kubelet.start(pod)
                cluster.state.withLock { _ = $0.gone.insert(pod.metadata.uid) }
                kubelet.pods.remove(uid: pod.metadata.uid)
                try await kubelet.waitUntilForgotten(pod)
                #expect(!kubelet.pods.knows(uid: pod.metadata.uid))
                #expect(try await kubelet.context.cri.listPodSandboxes().isEmpty)
            }
        }
    }

    /// The scheduler sends others the moment that an object is gone, however long its containers take to end.
    @Test func othersTakeTheirPlaceAtOnce() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            let node = CoreV1.Node { $0.status.allocatable = ["pods": Resource.Quantity(Quantity(1))] }
            cluster.state.withLock { $0.nodes["node-1"] = node }
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                let old = kubelet.pod("old", "trap '' TERM; sleep 1000")
                let new = kubelet.pod("new", "sleep 1000")
                try await kubelet.start(old)
                kubelet.pods.remove(uid: old.metadata.uid)
                kubelet.pods.update(new)
                let status = try await kubelet.wait(for: new) { ["Running", "Failed"].contains($0.phase) }
                #expect(status.phase == "Running", "\(status.message)")
                try await kubelet.delete(new)
                try await kubelet.waitUntilForgotten(old)
            }
        }
    }
}

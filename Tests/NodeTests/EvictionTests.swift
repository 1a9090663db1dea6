import Core
import KubernetesAPI
import Linux
import Runtime
import TestSupport
import Testing
import Wire

@testable import Kubelet

/// Pods that a real node gives up.
@Suite(.isolatedRoot, .serialized) struct EvictionTests {
    private static func manager(_ kubelet: KubeletFixture) throws -> EvictionManager {
        EvictionManager(
            context: kubelet.context,
            cgroups: try CgroupLayout.current(),
            pressure: kubelet.pressure,
            pods: kubelet.pods,
            images: ImageCollector(context: kubelet.context, pods: kubelet.pods, pulls: nil),
            recorder: nil
        )
    }

    @Test func aVolumeThatOutgrowsItsLimitTakesItsPodAlong() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                let pod = kubelet.pod("greedy", "dd if=/dev/zero of=/scratch/f bs=1M count=3; echo full; sleep 600") {
                    $0.spec.volumes = [
                        CoreV1.Volume {
                            $0.name = "scratch"
                            $0.volumeSource.emptyDir = CoreV1.EmptyDirVolumeSource {
                                $0.sizeLimit = Resource.Quantity { $0.string = "2Mi" }
                            }
                        }
                    ]
                    $0.spec.containers[0].volumeMounts = [
                        CoreV1.VolumeMount {
                            $0.name = "scratch"
                            $0.mountPath = "/scratch"
                        }
                    ]
                }
                try await kubelet.start(pod)
                try await eventually { try await kubelet.log(pod).contains("full") }
                let manager = try Self.manager(kubelet)
                async let _ = manager.enforceLimits()
                let status = try await kubelet.wait(for: pod) { $0.phase == "Failed" }
                #expect(status.reason == "Evicted")
                #expect(status.message == "Usage of EmptyDir volume \"scratch\" exceeds the limit \"2Mi\". ")
                try await kubelet.delete(pod)
            }
        }
    }

    @Test func aContainerThatFillsItsLayerTakesItsPodAlong() async throws {
        try await KubeletFixture.withBusybox { kubelet in
            let pod = kubelet.pod("filler", "dd if=/dev/zero of=/f bs=1M count=3; echo full; sleep 600") {
                $0.spec.containers[0].resources.limits = [
                    "ephemeral-storage": Resource.Quantity { $0.string = "2Mi" }
                ]
            }
            try await kubelet.start(pod)
            try await eventually { try await kubelet.log(pod).contains("full") }
            let manager = try Self.manager(kubelet)
            async let _ = manager.enforceLimits()
            let status = try await kubelet.wait(for: pod) { $0.phase == "Failed" }
            #expect(status.reason == "Evicted")
            let text = "Pod ephemeral local storage usage exceeds the total limit of containers 2Mi. "
            #expect(status.message == text)
            try await kubelet.delete(pod)
        }
    }

    /// These files lie on the node's disk, outside of the container's layer.
    @Test(arguments: ["/etc/hosts", "/dev/termination-log"])
    func theKubeletsFilesCountTowardsThePodsLimit(_ path: String) async throws {
        try await KubeletFixture.withBusybox { kubelet in
            let pod = kubelet.pod("filler", "dd if=/dev/zero of=\(path) bs=1M count=3; echo full; sleep 600") {
                $0.spec.containers[0].resources.limits = [
                    "ephemeral-storage": Resource.Quantity { $0.string = "2Mi" }
                ]
            }
            try await kubelet.start(pod)
            try await eventually { try await kubelet.log(pod).contains("full") }
            let manager = try Self.manager(kubelet)
            async let _ = manager.enforceLimits()
            let status = try await kubelet.wait(for: pod) { $0.phase == "Failed" }
            #expect(status.reason == "Evicted")
            try await kubelet.delete(pod)
        }
    }

    @Test func reservedMemoryIsNotAvailableToPods() async throws {
        let reserved = Quantity(MachineFacts.read().memoryBytes - (32 << 20))
        let thresholds = [
            EvictionThreshold(signal: .memoryAvailable, value: .amount(Quantity(40 << 20, format: .binarySI)))
        ]
        try await RuntimeFixture.run { runtime in
            try await KubeletFixture.run(runtime, KubeletFixture.Cluster(), groupsPods: true) {
                $0.systemReserved = ["memory": reserved]
                $0.evictionThresholds = thresholds
            } _: { kubelet in
                let manager = try Self.manager(kubelet)
                var state = manager.begin()
                await manager.look(&state)
                #expect(kubelet.pressure.pressures == [.memory])
            }
        }
    }

    @Test func aFullDiskCostsThePodBeyondItsLimitAndNoLargerOne() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let threshold = [
                EvictionThreshold(signal: .nodeFSAvailable, value: .amount(Quantity(1000 << 40, format: .binarySI)))
            ]
            try await KubeletFixture.run(
                runtime,
                KubeletFixture.Cluster(),
                configure: { $0.evictionThresholds = threshold }
            ) { kubelet in
                let large = kubelet.pod("large", "dd if=/dev/zero of=/f bs=1M count=9; echo full; sleep 600")
                let greedy = kubelet.pod("greedy", "dd if=/dev/zero of=/f bs=1M count=3; echo full; sleep 600") {
                    $0.spec.containers[0].resources.limits = [
                        "ephemeral-storage": Resource.Quantity { $0.string = "2Mi" }
                    ]
                }
                for pod in [large, greedy] {
                    try await kubelet.start(pod)
                    try await eventually { try await kubelet.log(pod).contains("full") }
                }
                let manager = try Self.manager(kubelet)
                var state = manager.begin()
                await manager.look(&state)
                #expect(state.evicted == [greedy.metadata.uid])
                let status = try await kubelet.wait(for: greedy) { $0.phase == "Failed" }
                #expect(!status.conditions.contains { $0.type == "DisruptionTarget" })
                for pod in [large, greedy] { try await kubelet.delete(pod) }
            }
        }
    }

    @Test func aDiskThatWasShortCostsPodsUntilTheMinimumReclaimIsFree() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let threshold = EvictionThreshold(
                signal: .nodeFSAvailable,
                value: .amount(Quantity(1, format: .binarySI)),
                minReclaim: .amount(Quantity(1000 << 40, format: .binarySI))
            )
            let cluster = KubeletFixture.Cluster()
            try await KubeletFixture.run(runtime, cluster, configure: { $0.evictionThresholds = [threshold] }) {
                kubelet in
                let pod = kubelet.pod("only", "sleep 600")
                try await kubelet.start(pod)
                let manager = try Self.manager(kubelet)
                var state = manager.begin()
                await manager.look(&state)
                #expect(state.evicted.isEmpty)

                var full = NodeUsage()
                full.readings[.nodeFSAvailable] = NodeUsage.Reading(available: 0, capacity: 1 << 30)
                _ = state.machine.observe(full, now: kubelet.context.clock.steady())
                await manager.look(&state)
                #expect(state.evicted == [pod.metadata.uid])
                let status = try await kubelet.wait(for: pod) { $0.phase == "Failed" }
                #expect(status.reason == "Evicted")
                try await kubelet.delete(pod)
            }
        }
    }

    @Test func aShortNodeEvictsItsGreediestPodAndRefusesNewOnes() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            // More than there is: the node is short from the start.
            let threshold = [
                EvictionThreshold(signal: .memoryAvailable, value: .amount(Quantity(1000 << 40, format: .binarySI)))
            ]
            try await KubeletFixture.run(runtime, cluster, configure: { $0.evictionThresholds = threshold }) {
                kubelet in
                // A pipe that nobody reads keeps the writer and its buffer.
                let greedy = kubelet.pod("greedy", "mkfifo /f; exec 3<>/f; dd if=/dev/zero of=/f bs=40M count=1")
                let modest = kubelet.pod("modest", "sleep 600")
                for pod in [greedy, modest] {
                    try await kubelet.start(pod)
                }
                let reader = PodUsageReader(context: kubelet.context)
                try await eventually {
                    let usage = await reader.readContainers()
                    return usage[greedy.metadata.uid].map { $0.memoryBytes > 30 << 20 } ?? false
                }
                let manager = try Self.manager(kubelet)
                var state = manager.begin()
                await manager.look(&state)
                #expect(kubelet.pressure.pressures == [.memory])
                let status = try await kubelet.wait(for: greedy) { $0.phase == "Failed" }
                #expect(status.reason == "Evicted")
                #expect(status.message.hasPrefix("The node was low on resource: memory. Threshold quantity: 1000Ti, "))
                #expect(status.message.contains("Container c was using "))
                #expect(status.conditions.contains { $0.type == "DisruptionTarget" && $0.status == "True" })
                #expect(kubelet.pods.pod(uid: modest.metadata.uid)?.status.phase == "Running")

                let late = kubelet.pod("late", "sleep 600")
                kubelet.pods.update(late)
                let refused = try await kubelet.wait(for: late) { $0.phase == "Failed" }
                #expect(refused.message == "Pod was rejected: The node had condition: [MemoryPressure]. ")

                // A pod that is stuck in its eviction is not chosen again.
                state.leaving = nil
                state.evicted = [modest.metadata.uid]
                await manager.look(&state)
                #expect(state.leaving == nil)
                for pod in [greedy, modest, late] { try await kubelet.delete(pod) }
            }
        }
    }
}

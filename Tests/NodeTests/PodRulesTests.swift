import Core
import Documents
import KubernetesAPI
import Linux
import Synchronization
import TestSupport
import Testing
import Wire

@testable import Kubelet

/// What pods may do on a real node, and what becomes of them.
@Suite(.isolatedRoot, .serialized) struct PodRulesTests {
    @Test func nobodyTouchesTheHostsKernel() async throws {
        let pattern = Files.line("/proc/sys/kernel/core_pattern")
        try await KubeletFixture.withBusybox { kubelet in
            func pod(_ sysctl: String, _ value: String) -> CoreV1.Pod {
                kubelet.pod(sysctl.split(separator: "/").joined(), "cat /proc/sys/\(sysctl); sleep 600") {
                    $0.spec.securityContext = CoreV1.PodSecurityContext { context in
                        context.sysctls = [
                            CoreV1.Sysctl {
                                $0.name = sysctl
                                $0.value = value
                            }
                        ]
                    }
                }
            }
            let evil = pod("kernel/core_pattern", "|/bin/evil")
            let good = pod("net/ipv4/ip_unprivileged_port_start", "77")
            for pod in [evil, good] { kubelet.pods.update(pod) }
            #expect(try await kubelet.wait(for: evil) { $0.phase == "Failed" }.reason == "SysctlForbidden")
            _ = try await kubelet.wait(for: good) { $0.phase == "Running" }
            try await eventually { try await !kubelet.log(good).isEmpty }
            #expect(try await kubelet.log(good) == "77\n")
            for pod in [evil, good] { try await kubelet.delete(pod) }
        }
        #expect(Files.line("/proc/sys/kernel/core_pattern") == pattern)
    }

    @Test func aPortOfTheHostIsHadOnce() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            cluster.state.withLock { $0.nodes["node-1"] = CoreV1.Node { $0.metadata.name = "node-1" } }
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                let pods = ["first", "second", "third"].map { name in
                    kubelet.pod(name, "trap 'exit 0' TERM; sleep 600 & wait") {
                        $0.spec.containers[0].ports = [
                            CoreV1.ContainerPort {
                                $0.containerPort = 80
                                $0.hostPort = 38_080
                            }
                        ]
                    }
                }
                for pod in pods.prefix(2) { kubelet.pods.update(pod) }
                _ = try await kubelet.wait(for: pods[0]) { $0.phase == "Running" }
                #expect(try await kubelet.wait(for: pods[1]) { $0.phase == "Failed" }.reason == "NodePorts")
                try await kubelet.delete(pods[0])
                kubelet.pods.update(pods[2])
                _ = try await kubelet.wait(for: pods[2]) { $0.phase == "Running" }
                for pod in pods.dropFirst() { try await kubelet.delete(pod) }
            }
        }
    }

    @Test func hooksComeBeforeTheEnd() async throws {
        try await KubeletFixture.withBusybox { kubelet in
            let script = "trap 'echo ended; exit 0' TERM; echo up; sleep 600 & wait"
            let pod = kubelet.pod("hooked", script) {
                // As long as anybody can say.
                $0.spec.terminationGracePeriodSeconds = .max
                $0.spec.containers[0].lifecycle = CoreV1.Lifecycle {
                    $0.preStop = CoreV1.LifecycleHandler {
                        $0.exec = CoreV1.ExecAction {
                            $0.command = ["/bin/sh", "-c", "echo hooked > /proc/1/fd/1"]
                        }
                    }
                }
            }
            try await kubelet.start(pod)
            try await eventually { try await kubelet.log(pod) == "up\n" }
            // The log goes with the pod, so the pod only ends here.
            kubelet.pods.end(
                uid: pod.metadata.uid,
                PodEnd(reason: "Over", message: "", grace: .wished(seconds: .max), isDisruption: false)
            )
            _ = try await kubelet.wait(for: pod) { $0.phase == "Failed" }
            #expect(try await kubelet.log(pod) == "up\nhooked\nended\n")
            try await kubelet.delete(pod)
        }
    }

    @Test func tokensAreRenewedInTheRunningPod() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            cluster.state.withLock { $0.tokenLifetime = .milliseconds(500) }
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                let script = "while grep -q 'token 1$' /t/token; do sleep 0.1; done; echo renewed; sleep 600"
                let pod = kubelet.pod("tokens", script) {
                    $0.spec.volumes = [
                        CoreV1.Volume { volume in
                            volume.name = "t"
                            volume.volumeSource.projected = CoreV1.ProjectedVolumeSource {
                                $0.sources = [
                                    CoreV1.VolumeProjection {
                                        $0.serviceAccountToken = CoreV1.ServiceAccountTokenProjection {
                                            $0.path = "token"
                                        }
                                    }
                                ]
                            }
                        }
                    ]
                    $0.spec.containers[0].volumeMounts = [
                        CoreV1.VolumeMount {
                            $0.name = "t"
                            $0.mountPath = "/t"
                        }
                    ]
                }
                try await kubelet.start(pod)
                try await eventually { try await kubelet.log(pod).hasSuffix("renewed\n") }
                try await kubelet.delete(pod)
            }
        }
    }

    @Test func usageIsShown() async throws {
        try await KubeletFixture.withBusybox { kubelet in
            let pod = kubelet.pod(
                "busy",
                "dd if=/dev/zero of=/e/f bs=1M count=1; echo written; while :; do :; done"
            ) {
                $0.spec.volumes = [
                    CoreV1.Volume {
                        $0.name = "e"
                        $0.volumeSource.emptyDir = CoreV1.EmptyDirVolumeSource()
                    }
                ]
                $0.spec.containers[0].volumeMounts = [
                    CoreV1.VolumeMount {
                        $0.name = "e"
                        $0.mountPath = "/e"
                    }
                ]
            }
            try await kubelet.start(pod)
            try await eventually { try await kubelet.log(pod).contains("written") }
            let stats = await StatsSummary(
                context: kubelet.context,
                provider: kubelet.provider,
                pods: kubelet.pods,
                isShort: false
            ).make()
            let shown = try #require(stats["pods"]?.array?.first)
            let container = try #require(shown["containers"]?.array?.first)
            for part in [stats["node"], shown, container] {
                #expect(part?["cpu"]?["usageNanoCores"]?.integer ?? 0 > 0)
                #expect(part?["memory"]?["workingSetBytes"]?.integer ?? 0 > 0)
            }
            #expect(stats["node"]?["fs"]?["capacityBytes"]?.integer ?? 0 > 0)
            #expect(shown["volume"]?.array?.first?["name"]?.string == "e")
            #expect(shown["volume"]?.array?.first?["usedBytes"]?.integer ?? 0 >= 1 << 20)
            let short = await StatsSummary(
                context: kubelet.context,
                provider: kubelet.provider,
                pods: kubelet.pods,
                isShort: true
            ).make()
            #expect(short["pods"]?.array?.first?["volume"] == nil)
            try await kubelet.delete(pod)
        }
    }
}

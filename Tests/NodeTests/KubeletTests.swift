import Core
import KubernetesAPI
import Linux
import Synchronization
import TestSupport
import Testing
import Wire

@testable import Kubelet
@testable import Runtime

/// The kubelet's pods on the real runtime.
@Suite(.isolatedRoot, .serialized) struct KubeletTests {
    @Test func aPodRunsIsAdoptedAndGoes() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            var pod = CoreV1.Pod()
            var first = CoreV1.PodStatus()
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                pod = kubelet.pod("web", "echo hello $POD; cat /etc/hosts; trap 'exit 0' TERM; sleep 600 & wait") {
                    $0.spec.containers[0].env = [
                        CoreV1.EnvVar {
                            $0.name = "POD"
                            $0.valueFrom = CoreV1.EnvVarSource {
                                $0.fieldRef = CoreV1.ObjectFieldSelector { $0.fieldPath = "metadata.name" }
                            }
                        }
                    ]
                    $0.spec.containers[0].readinessProbe = CoreV1.Probe {
                        $0.handler.exec = CoreV1.ExecAction { $0.command = ["/bin/cat", "/etc/hosts"] }
                        $0.periodSeconds = 1
                        $0.timeoutSeconds = 60
                    }
                }
                kubelet.pods.update(pod)
                first = try await kubelet.wait(for: pod) { $0.containerStatuses.first?.ready == true }
                #expect(first.phase == "Running")
                #expect(first.podIP.hasPrefix("10."))
                try await eventually { try await kubelet.log(pod).contains("\(first.podIP)\tweb") }
                #expect(try await kubelet.log(pod).hasPrefix("hello web\n"))
            }
            // Another kubelet takes the pod over as it is.
            pod.status = first
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                kubelet.pods.update(pod)
                let metrics = KubeletMetrics(context: kubelet.context, provider: kubelet.provider, pods: kubelet.pods)
                try await eventually("it must probe the container") {
                    await metrics.text(["probes"])?.contains(#"result="successful""#) == true
                }
                let status = kubelet.pods.pod(uid: pod.metadata.uid)?.status
                #expect(status?.containerStatuses.first?.containerID == first.containerStatuses.first?.containerID)
                #expect(status?.containerStatuses.first?.restartCount == 0)
                #expect(status?.containerStatuses.first?.ready == true)
                try await kubelet.delete(pod)
                #expect(cluster.state.withLock { $0.deleted } == [pod.metadata.uid])
                #expect(cluster.state.withLock { $0.statuses[pod.metadata.uid]?.phase } == "Succeeded")
                #expect(!Files.exists(PodPaths(kubelet.configuration, pod.metadata).root))
                #expect(try await kubelet.context.cri.listPodSandboxes().isEmpty)
                #expect(try await kubelet.context.cri.listContainers().isEmpty)
            }
        }
    }

    @Test func aCrashIsShownAndRestarted() async throws {
        try await KubeletFixture.withBusybox { kubelet in
            let pod = kubelet.pod("crash", "echo last words > /dev/termination-log; exit 3")
            kubelet.pods.update(pod)
            let status = try await kubelet.wait(for: pod) {
                $0.containerStatuses.first?.state.waiting?.reason == "CrashLoopBackOff"
            }
            let container = status.containerStatuses.first
            #expect(container?.restartCount == 1)
            #expect(container?.lastState.terminated?.exitCode == 3)
            #expect(container?.lastState.terminated?.message == "last words\n")
            try await kubelet.delete(pod)
        }
    }

    @Test func volumesFollowTheirConfigMap() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                let pod = kubelet.pod("config", "while ! cat /c/go; do sleep 0.1; done; cat /m/x /sub; exit 0") {
                    $0.spec.restartPolicy = "Never"
                    $0.spec.initContainers = $0.spec.containers
                    $0.spec.initContainers[0].name = "i"
                    $0.spec.initContainers[0].command = ["/bin/sh", "-c", "echo memory > /m/x"]
                    $0.spec.volumes = [
                        CoreV1.Volume {
                            $0.name = "c"
                            $0.volumeSource.configMap = CoreV1.ConfigMapVolumeSource {
                                $0.localObjectReference.name = "cm"
                            }
                        },
                        CoreV1.Volume {
                            $0.name = "m"
                            $0.volumeSource.emptyDir = CoreV1.EmptyDirVolumeSource { $0.medium = "Memory" }
                        },
                    ]
                    let mounts = [("c", "/c", ""), ("m", "/m", ""), ("c", "/sub", "key")].map { name, path, subPath in
                        CoreV1.VolumeMount {
                            $0.name = name
                            $0.mountPath = path
                            $0.subPath = subPath
                        }
                    }
                    $0.spec.containers[0].volumeMounts = mounts
                    $0.spec.initContainers[0].volumeMounts = mounts
                }
                kubelet.pods.update(pod)
                let missing = "FailedMount: MountVolume.SetUp failed for volume \"c\" : configmap \"cm\" not found"
                try await eventually { cluster.state.withLock { $0.events }.contains(missing) }
                cluster.state.withLock { $0.configMaps["cm"] = CoreV1.ConfigMap { $0.data = ["key": "value\n"] } }
                kubelet.pods.referencesChanged(uids: [pod.metadata.uid])
                _ = try await kubelet.wait(for: pod) { $0.containerStatuses.first?.state.running != nil }
                cluster.state.withLock { $0.configMaps["cm"]?.data["go"] = "gone\n" }
                kubelet.pods.referencesChanged(uids: [pod.metadata.uid])
                let status = try await kubelet.wait(for: pod) { $0.phase == "Succeeded" }
                #expect(status.initContainerStatuses.first?.state.terminated?.reason == "Completed")
                #expect(try await kubelet.log(pod).hasSuffix("gone\nmemory\nvalue\n"))
                try await kubelet.delete(pod)
                #expect(!Files.exists(PodPaths(kubelet.configuration, pod.metadata).root))
            }
        }
    }

    @Test func largeLogsAreSetAside() async throws {
        try await KubeletFixture.withBusybox { kubelet in
            let pod = kubelet.pod("talk", "while true; do echo some words that fill a log; sleep 0.01; done")
            try await kubelet.start(pod)
            let directory = PodPaths(kubelet.configuration, pod.metadata).logs + "/c"
            try await eventually { (try? Files.read(directory + "/0.log"))?.count ?? 0 > 4096 }
            await LogRotator(context: kubelet.context).rotateAll()
            #expect(try Files.names(in: directory).count == 2)
            // The container goes on in a new file.
            try await eventually { (try? Files.read(directory + "/0.log"))?.isEmpty == false }
            #expect(try await kubelet.log(pod).hasPrefix("some words"))
            try await kubelet.delete(pod)
        }
    }

    @Test func itsClassChoosesAPodsHandler() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                let pod = kubelet.pod("classy", "trap 'exit 0' TERM; sleep 600 & wait") {
                    $0.spec.runtimeClassName = "own"
                }
                kubelet.pods.update(pod)
                let missing = "Failed to create pod sandbox: runtimeclass.node.k8s.io \"own\" not found"
                try await eventually { cluster.state.withLock { $0.events.contains { $0.hasSuffix(missing) } } }
                cluster.state.withLock { state in
                    state.runtimeClasses["own"] = NodeV1.RuntimeClass { $0.handler = "martlet" }
                }
                _ = try await kubelet.wait(for: pod) { $0.phase == "Running" }
                let sandboxes = try await kubelet.context.cri.listPodSandboxes()
                #expect(sandboxes.map(\.runtimeHandler) == ["martlet"])
                try await kubelet.delete(pod)
            }
        }
    }

    /// A restore brings a pod back under its UID.
    @Test func aPodThatComesBackDuringItsRemovalRunsAgain() async throws {
        try await KubeletFixture.withBusybox { kubelet in
            let pod = kubelet.pod("returning", "trap 'exit 0' TERM; sleep 600 & wait")
            try await kubelet.start(pod)
            let former = try await kubelet.context.cri.listContainers().map(\.id)
            kubelet.pods.remove(uid: pod.metadata.uid)
            kubelet.pods.update(pod)
            try await eventually {
                try await kubelet.context.cri.listContainers().contains {
                    $0.state == .containerRunning && !former.contains($0.id)
                }
            }
        }
    }

    @Test func aPodThatNobodyWantsIsRemoved() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let cluster = KubeletFixture.Cluster()
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                let pod = kubelet.pod("orphan", "trap 'exit 0' TERM; sleep 600 & wait")
                try await kubelet.start(pod)
            }
            let logs = runtime.scratch + "/logs"
            // One more pod has left its log alone. The rest is somebody else's.
            for name in ["default_gone_uid-gone", "audit"] { try Files.makeDirectories("\(logs)/\(name)") }
            try await KubeletFixture.run(runtime, cluster) { kubelet in
                await OrphanCleaner(tools: kubelet.tools, pods: kubelet.pods).clean()
                try await eventually { !kubelet.pods.knows(uid: "uid-orphan") }
                #expect(try await kubelet.context.cri.listPodSandboxes().isEmpty)
                #expect(try Files.names(in: runtime.scratch + "/kubelet/pods").isEmpty)
                #expect(try Files.names(in: logs) == ["audit"])
            }
        }
    }
}

import KubernetesAPI
import Linux
import RPC
import Runtime
import Synchronization
import TestSupport
import Testing
import Wire

@testable import Kubelet

/// Martlet's parts beside containerd's: each side has to find the other as good as its own.
@Suite(.isolatedRoot, .serialized, .enabled("needs Debian's containerd") { ContainerdFixture.isPossible })
struct ContainerdTests {
    private static let script = "echo out; echo err >&2; trap 'exit 3' TERM; sleep 1000 & wait"

    /// The name of a process's program.
    private static func program(_ pid: Int32) -> String? {
        Files.linkTarget("/proc/\(pid)/exe")?.split(separator: "/").last.map(String.init)
    }

    @Test func containerdRunsPodsWithTheShim() async throws {
        try await ContainerdFixture.run(runtimeType: ContainerdFixture.martlet) { containerd in
            try await containerd.withPod("pod", [Self.script, "exit 7"]) { _, ids in
                let failed = try await containerd.waitForExit(ids[1])
                #expect(failed.exitCode == 7)
                // For a moment a second one clears up after the container that has ended.
                try await eventually("one shim serves all containers of a pod") {
                    try HostTraces.shims(of: containerd.address).map(Self.program) == ["containerd-shim-martlet-v1"]
                }
                let run = try await containerd.exec(ids[0], "echo $0 $$ >&2; echo hello; exit 5")
                #expect(run.output == "hello\n")
                #expect(run.error.hasPrefix("/bin/sh "))
                #expect(run.code == 5)
                let log = try await containerd.log("pod", "c0", lines: 2)
                #expect(log == ["stderr F err", "stdout F out"])
                try await containerd.stopContainer(ids[0], timeout: 10)
                let stopped = try await containerd.status(ids[0])
                #expect(stopped.exitCode == 3)
            }
            try await eventually { try HostTraces.shims(of: containerd.address).isEmpty }
        }
    }

    @Test(arguments: [ContainerdFixture.martlet, ContainerdFixture.runc])
    func theKubeletRunsPodsOnContainerd(runtimeType: String) async throws {
        try await ContainerdFixture.run(runtimeType: runtimeType) { containerd in
            let cluster = KubeletFixture.Cluster()
            try await KubeletFixture.run(containerd, cluster) { kubelet in
                let pod = kubelet.pod("web", "echo hello; trap 'exit 0' TERM; sleep 600 & wait") {
                    $0.spec.containers[0].readinessProbe = CoreV1.Probe {
                        $0.handler.exec = CoreV1.ExecAction { $0.command = ["/bin/cat", "/etc/hosts"] }
                        $0.periodSeconds = 1
                        $0.timeoutSeconds = 60
                    }
                }
                kubelet.pods.update(pod)
                let status = try await kubelet.wait(for: pod) { $0.containerStatuses.first?.ready == true }
                #expect(status.phase == "Running")
                #expect(status.podIP.hasPrefix("10."))
                #expect(status.containerStatuses.first?.containerID.hasPrefix("containerd://") == true)
                try await eventually { try await kubelet.log(pod) == "hello\n" }
                try await kubelet.delete(pod)
                #expect(cluster.state.withLock { $0.statuses[pod.metadata.uid]?.phase } == "Succeeded")
                #expect(try await kubelet.context.cri.listPodSandboxes().isEmpty)
            }
        }
    }

    @Test func theRuntimeRunsPodsWithContainerdsShim() async throws {
        try await RuntimeFixture.run(foreignShimPath: "/usr/bin/containerd-shim-runc-v2") { runtime in
            try await runtime.importBusybox()
            try await runtime.withPod("pod", [Self.script, "echo last; exit 7"]) { sandbox, ids in
                let failed = try await runtime.waitForExit(ids[1])
                #expect(failed.exitCode == 7)
                // Its runc may still be clearing up after the container that has ended.
                try await eventually("one shim serves all containers of a pod") {
                    try HostTraces.shims(of: runtime.address).map(Self.program) == ["containerd-shim-runc-v2"]
                }
                let run = try await runtime.exec(ids[0], "echo hello; exit 5")
                #expect(run.output == "hello\n")
                #expect(run.code == 5)
                try await runtime.stopContainer(ids[0], timeout: 10)
                let stopped = try await runtime.status(ids[0])
                #expect(stopped.exitCode == 3)
                let logs = [
                    try await runtime.log("pod", "c0", lines: 2), try await runtime.log("pod", "c1", lines: 1),
                ]
                #expect(logs == [["stderr F err", "stdout F out"], ["stdout F last"]])
                // One that was never started leaves no log at work.
                let unused = runtime.containerConfig("unused", "true")
                let pod = runtime.sandboxConfig("pod")
                try await runtime.removeContainer(try await runtime.createContainer(sandbox, pod, unused))
            }
            try await Self.waitUntilClean(runtime)
        }
    }

    /// The foreign shim and its logs end a moment after what they serve.
    private static func waitUntilClean(_ runtime: RuntimeFixture) async throws {
        try await eventually("all traces of the pods must go") {
            let logs = try Files.names(in: "/proc").filter {
                let words = Files.line("/proc/\($0)/cmdline") ?? ""
                return words.contains("-log-path") && words.contains(runtime.scratch)
            }
            return try logs.isEmpty && HostTraces(runtime).isClean
        }
    }
}

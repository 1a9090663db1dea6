import Linux
import RPC
import RPCMessages
import TestSupport
import Testing
import Wire

/// The areas "container", "multiple containers" and "logs" of the public CRI validation suite.
@Suite(.isolatedRoot, .serialized) struct ContainerValidation {
    private static let labels: @Sendable (inout CRI.ContainerConfig) -> Void = {
        $0.labels = ["name": $0.metadata.name]
    }

    @Test(arguments: RuntimeUnderTest.present)
    func containersAreListedByWhatIsAsked(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let scripts = ["sleep 1000", "exit 4"]
            try await runtime.withPod("pod", scripts, container: Self.labels) { sandbox, ids in
                let ended = try await runtime.waitForExit(ids[1])
                #expect(ended.exitCode == 4)
                #expect(ended.reason == "Error")
                #expect(ended.startedAt >= ended.createdAt)
                // containerd looks at the clock when it is told of the start, which may be after the end.
                #expect(ended.finishedAt >= ended.startedAt || kind != .martlet)
                func listed(_ change: (inout CRI.ContainerFilter) -> Void) async throws -> Set<String> {
                    var request = CRI.ListContainersRequest()
                    change(&request.filter)
                    let list = try await runtime.client.call(CRI.RuntimeService.listContainers, request)
                    return Set(list.containers.map(\.id))
                }
                #expect(try await listed { _ in } == Set(ids))
                #expect(try await listed { $0.id = ids[0] } == [ids[0]])
                #expect(try await listed { $0.podSandboxId = sandbox } == Set(ids))
                #expect(try await listed { $0.state.state = .containerRunning } == [ids[0]])
                #expect(try await listed { $0.state.state = .containerExited } == [ids[1]])
                #expect(try await listed { $0.labelSelector = ["name": "c1"] } == [ids[1]])
                // One that runs is removed by force.
                try await runtime.removeContainer(ids[0])
                #expect(try await listed { _ in } == [ids[1]])
            }
        }
    }

    @Test(arguments: RuntimeUnderTest.present)
    func commandsRunBesideTheFirst(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            try await runtime.withPod("pod", ["trap 'exit 9' TERM; sleep 1000 & wait"]) { _, ids in
                let run = try await runtime.exec(ids[0], "echo out; echo err >&2; exit 6")
                #expect(run.output == "out\n")
                #expect(run.error == "err\n")
                #expect(run.code == 6)
                await #expect { _ = try await runtime.exec(ids[0], "sleep 60", timeout: 1) } throws: {
                    ($0 as? GRPCStatus)?.code == .deadlineExceeded
                }
                let request = CRI.UpdateContainerResourcesRequest {
                    $0.containerId = ids[0]
                    $0.linux = CRI.LinuxContainerResources { $0.memoryLimitInBytes = 64 << 20 }
                }
                _ = try await runtime.client.call(CRI.RuntimeService.updateContainerResources, request)
                let ask = CRI.ContainerStatsRequest { $0.containerId = ids[0] }
                let stats = try await runtime.client.call(CRI.RuntimeService.containerStats, ask).stats
                #expect(stats.attributes.id == ids[0])
                #expect(stats.memory.workingSetBytes.value > 0 && stats.memory.workingSetBytes.value < 64 << 20)
                try await runtime.stopContainer(ids[0], timeout: 10)
                #expect(try await runtime.status(ids[0]).exitCode == 9)
            }
        }
    }

    @Test(arguments: RuntimeUnderTest.present)
    func logsAreWrittenAndOpenedAnew(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let script = "while read line; do echo got $line; done"
            let terminal: @Sendable (inout CRI.ContainerConfig) -> Void = { $0.tty = true }
            let seen = try await runtime.output("terminal", "echo on a terminal", terminal)
            #expect(seen.lines == ["on a terminal"])
            try await runtime.withPod("pod", ["/bin/busybox mkfifo /tmp/p; while :; do (\(script)) </tmp/p; done"]) {
                _,
                ids in
                _ = try await runtime.exec(ids[0], "while ! [ -p /tmp/p ]; do :; done; echo one >/tmp/p")
                #expect(try await runtime.log("pod", "c0", lines: 1) == ["stdout F got one"])
                let path = runtime.scratch + "/logs/pod/c0.log"
                try Files.rename(path, to: path + ".1")
                let request = CRI.ReopenContainerLogRequest { $0.containerId = ids[0] }
                _ = try await runtime.client.call(CRI.RuntimeService.reopenContainerLog, request)
                _ = try await runtime.exec(ids[0], "echo two >/tmp/p")
                #expect(try await runtime.log("pod", "c0", lines: 1) == ["stdout F got two"])
            }
        }
    }

    @Test(arguments: RuntimeUnderTest.present)
    func memoryThatRunsOutIsSaid(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let limit: @Sendable (inout CRI.ContainerConfig) -> Void = {
                $0.linux.resources = CRI.LinuxContainerResources { $0.memoryLimitInBytes = 16 << 20 }
            }
            let script = "exec dd if=/dev/zero of=/dev/null bs=64M count=1"
            try await runtime.withPod("pod", [script], container: limit) { _, ids in
                let status = try await runtime.waitForExit(ids[0])
                #expect(status.exitCode == 137)
                #expect(status.reason == "OOMKilled" || kind != .martlet)
                // containerd's own shim has been seen to miss the kill altogether on a busy machine.
                guard kind != .containerd else { return }
                // containerd hears of the kill by an event of its own, which may follow that of the end.
                try await eventually { try await runtime.status(ids[0]).reason == "OOMKilled" }
            }
        }
    }
}

import Linux
import RPC
import RPCMessages
import Runtime
import Synchronization
import TestSupport
import Testing
import Wire

/// Processes that are stopped for a while, as all are when a machine is suspended, miss nothing that matters.
@Suite(.isolatedRoot, .serialized) struct PauseTests {
    private func signal(_ pid: Int32, _ name: String) throws {
        try LinuxSystemCalls().kill(pid: pid, signal: try #require(Signal.number(name)))
    }

    private func shim(of sandbox: String, _ runtime: RuntimeFixture) throws -> Int32 {
        let path = "\(runtime.configuration.state)/sandboxes/\(sandbox)/shim.pid"
        return try #require(Files.line(path).flatMap { Int32($0) })
    }

    /// A pod whose containers hear from the test, and it from them, by files in `/v`.
    private struct Pod {
        let runtime: RuntimeFixture
        let config: CRI.PodSandboxConfig
        var directory: String { "\(self.runtime.scratch)/\(self.config.metadata.name)" }

        init(_ name: String, _ runtime: RuntimeFixture) throws {
            self.runtime = runtime
            self.config = runtime.sandboxConfig(name) { $0.linux.cgroupParent = "\(runtime.cgroupParent)/\(name)" }
            try Files.makeDirectories(self.directory)
        }

        func container(_ script: String) -> CRI.ContainerConfig {
            var container = self.runtime.containerConfig("c", script)
            container.mounts = [
                CRI.Mount {
                    $0.containerPath = "/v"
                    $0.hostPath = self.directory
                }
            ]
            return container
        }

        /// Runs a container; answers the sandbox's id and its own.
        func run(_ script: String) async throws -> (sandbox: String, container: String) {
            let sandbox = try await self.runtime.runSandbox(self.config)
            let id = try await self.runtime.createContainer(sandbox, self.config, self.container(script))
            try await self.runtime.startContainer(id)
            return (sandbox, id)
        }

        func tell(_ name: String) throws { try Files.write([], to: "\(self.directory)/\(name)") }
        func hasTold(_ name: String) -> Bool { Files.exists("\(self.directory)/\(name)") }
    }

    /// What a kubelet hears of containers, over one stream.
    private final class Events: Sendable {
        private struct State {
            var count = 0
            var stopped: Set<String> = []
        }
        private let state = Mutex(State())
        private let listening = Mutex<Task<Void, any Error>?>(nil)

        init(_ runtime: RuntimeFixture) {
            let events = runtime.client.serverStream(CRI.RuntimeService.getContainerEvents, CRI.GetEventsRequest())
            let task = Task {
                while let event = try await events.next() {
                    self.state.withLock { state in
                        state.count += 1
                        guard event.containerEventType == .containerStoppedEvent else { return }
                        state.stopped.insert(event.containerId)
                    }
                }
            }
            self.listening.withLock { $0 = task }
        }

        var stopped: Set<String> { self.state.withLock { $0.stopped } }

        /// Returns once the stream is there. It has no greeting: pods come and go until one is seen.
        func begin(_ runtime: RuntimeFixture) async throws {
            while self.state.withLock({ $0.count }) == 0 {
                let pod = runtime.sandboxConfig("probe") { $0.linux.cgroupParent = runtime.cgroupParent + "/probe" }
                try await runtime.removeSandbox(try await runtime.runSandbox(pod))
            }
        }

        func end() { self.listening.withLock { $0 }?.cancel() }
    }

    private func state(of sandbox: String, _ runtime: RuntimeFixture) async throws -> CRI.PodSandboxState {
        let request = CRI.PodSandboxStatusRequest { $0.podSandboxId = sandbox }
        return try await runtime.client.call(CRI.RuntimeService.podSandboxStatus, request).status.state
    }

    @Test(.enabled("needs the martlet program beside the tests") { MartletProcess.isPossible })
    func aRuntimeThatWasPausedLearnsWhatHappened() async throws {
        let runtime = try RuntimeFixture()
        try await runtime.importBusybox()
        let process = try await MartletProcess.runtime(runtime)
        let events = Events(runtime)
        try await events.begin(runtime)
        let ending = try Pod("ending", runtime)
        let orphaned = try Pod("orphaned", runtime)
        let first = try await ending.run("until [ -e /v/go ]; do sleep 0.01; done; exit 5")
        let second = try await orphaned.run("sleep 1000")
        try self.signal(process.pid, "STOP")
        try ending.tell("go")
        // Its shim, which sees it end, lets go of those who are attached.
        let attached = "\(runtime.configuration.state)/s/\(first.container.prefix(16)).a"
        // Nothing may throw while a process is stopped.
        let hasEnded = (try? await eventually { !Files.exists(attached) }) != nil
        try self.signal(try self.shim(of: second.sandbox, runtime), "KILL")
        let resumedAt = CurrentProcess.wallClock
        try self.signal(process.pid, "CONT")
        #expect(hasEnded)
        let status = try await runtime.waitForExit(first.container)
        #expect(status.exitCode == 5)
        #expect(status.finishedAt < resumedAt, "it ended before the runtime saw it")
        try await eventually("the stream goes on") { events.stopped.contains(first.container) }
        // Nobody can tell how this one ended, nor go on with its pod.
        #expect(try await runtime.waitForExit(second.container).reason == "Unknown")
        try await eventually { try await self.state(of: second.sandbox, runtime) == .sandboxNotready }
        #expect(try await self.state(of: first.sandbox, runtime) == .sandboxReady)
        for sandbox in [first.sandbox, second.sandbox] { try await runtime.removeSandbox(sandbox) }
        let traces = try HostTraces(runtime)
        #expect(traces.isClean, "\(traces)")
        events.end()
        try process.kill()
        try await runtime.cleanUp()
    }

    /// A kubelet repeats what it got no answer to, while the runtime may still be at it.
    @Test(.enabled("needs the martlet program beside the tests") { MartletProcess.isPossible })
    func callsWhoseDeadlinesRanOutMeanwhileCanBeRepeated() async throws {
        let runtime = try RuntimeFixture()
        try await runtime.importBusybox()
        let process = try await MartletProcess.runtime(runtime)
        let pod = try Pod("pod", runtime)

        func twice<Request, Response>(_ method: RPCMethod<Request, Response>, _ request: Request) async throws
            -> Response
        {
            try self.signal(process.pid, "STOP")
            var failure: GRPCStatus?
            do {
                let _: Response = try await runtime.client.call(method, request, timeout: .milliseconds(100))
            } catch let status as GRPCStatus {
                failure = status
            }
            try self.signal(process.pid, "CONT")
            #expect(failure?.code == .deadlineExceeded)
            return try await runtime.client.call(method, request)
        }

        typealias Methods = CRI.RuntimeService
        let run = CRI.RunPodSandboxRequest { $0.config = pod.config }
        let sandbox = try await twice(Methods.runPodSandbox, run).podSandboxId
        let create = CRI.CreateContainerRequest {
            $0.podSandboxId = sandbox
            $0.config = pod.container("sleep 1000")
            $0.sandboxConfig = pod.config
        }
        let container = try await twice(Methods.createContainer, create).containerId
        _ = try await twice(Methods.startContainer, CRI.StartContainerRequest { $0.containerId = container })
        #expect(try await runtime.exec(container, "echo alive").output == "alive\n")
        let sandboxes = try await runtime.client.call(Methods.listPodSandbox, CRI.ListPodSandboxRequest()).items
        let containers = try await runtime.client.call(Methods.listContainers, CRI.ListContainersRequest()).containers
        #expect(sandboxes.map(\.id) == [sandbox])
        #expect(containers.map(\.id) == [container])
        _ = try await twice(Methods.stopContainer, CRI.StopContainerRequest { $0.containerId = container })
        #expect(try await runtime.status(container).state == .containerExited)
        _ = try await twice(Methods.removePodSandbox, CRI.RemovePodSandboxRequest { $0.podSandboxId = sandbox })
        let traces = try HostTraces(runtime)
        #expect(traces.isClean, "\(traces)")
        try process.kill()
        try await runtime.cleanUp()
    }

    /// On a starved machine a shim may take any time to answer: its containers must not be ended for that.
    @Test func aContainerOutlivesItsShimsSilence() async throws {
        let runtime = try RuntimeFixture()
        let pod = try Pod("pod", runtime)
        var ids = (sandbox: "", container: "")
        try await runtime.serving {
            try await runtime.importBusybox()
            ids = try await pod.run("sleep 1000")
        }
        let shim = try self.shim(of: ids.sandbox, runtime)
        try self.signal(shim, "STOP")
        try await runtime.serving {
            #expect(try await runtime.status(ids.container).state == .containerRunning)
            try self.signal(shim, "CONT")
            #expect(try await runtime.exec(ids.container, "echo alive").output == "alive\n")
            #expect(try await runtime.status(ids.container).state == .containerRunning)
            try await runtime.removeSandbox(ids.sandbox)
        }
        try await runtime.cleanUp()
        #expect(try HostTraces(runtime).isClean)
    }

    /// More output than pipes hold, an end, and a command that ends in time, but is seen to only after its timeout.
    @Test func nothingIsLostWhileAShimIsPaused() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let pod = try Pod("pod", runtime)
            let ids = try await pod.run("until [ -e /v/go ]; do sleep 0.01; done; busybox seq 20000; exit 4")
            let script = "sleep 0.3; touch /v/begun; until [ -e /v/go ]; do sleep 0.01; done; touch /v/over; exit 3"
            let timeout = Duration.seconds(8)
            let start = ContinuousClock.now
            async let command = runtime.exec(ids.container, "echo told; " + script, timeout: timeout.components.seconds)
            try await eventually { pod.hasTold("begun") }
            let shim = try self.shim(of: ids.sandbox, runtime)
            try self.signal(shim, "STOP")
            try pod.tell("go")
            let isOver = (try? await eventually { pod.hasTold("over") }) != nil
            try await ContinuousClock().sleep(until: start + timeout + .milliseconds(500))
            try self.signal(shim, "CONT")
            #expect(isOver)
            let result = try await command
            #expect(result.output == "told\n")
            #expect(result.code == 3)
            #expect(try await runtime.waitForExit(ids.container).exitCode == 4)
            #expect(try runtime.log("pod", "c") == (1...20_000).map { "stdout F \($0)" })
            try await runtime.removeSandbox(ids.sandbox)
            #expect(try HostTraces(runtime).isClean)
        }
    }
}

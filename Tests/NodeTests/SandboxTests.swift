import Linux
import RPC
import RPCMessages
import Runtime
import Synchronization
import TestSupport
import Testing
import Wire

/// What a sandbox shares, keeps and loses.
@Suite(.isolatedRoot, .serialized) struct SandboxTests {
    private func status(_ runtime: RuntimeFixture, _ id: String, verbose: Bool = false) async throws
        -> CRI.PodSandboxStatusResponse
    {
        let request = CRI.PodSandboxStatusRequest {
            $0.podSandboxId = id
            $0.verbose = verbose
        }
        return try await runtime.client.call(CRI.RuntimeService.podSandboxStatus, request)
    }

    @Test func parametersOfTheHostAreRefused() async throws {
        let path = "/proc/sys/kernel/core_pattern"
        let before = Files.line(path)
        // Also when the check fails, nothing must change for the machine.
        defer { try? Files.write(Array((before ?? "core").utf8), to: path) }
        try await RuntimeFixture.run { runtime in
            let pod = runtime.sandboxConfig("pod") { $0.linux.sysctls = ["kernel.core_pattern": "|/tmp/evil"] }
            let error = await #expect(throws: GRPCStatus.self) { _ = try await runtime.runSandbox(pod) }
            #expect(error?.code == .invalidArgument)
            #expect(Files.line(path) == before)
            let own = runtime.sandboxConfig("own") { $0.linux.sysctls = ["net.ipv4.ip_unprivileged_port_start": "7"] }
            let id = try await runtime.runSandbox(own)
            try await runtime.removeSandbox(id)
            #expect(try HostTraces(runtime).isClean)
        }
    }

    @Test func aPodOnTheHostsNetworkCannotWriteTheHostsFiles() async throws {
        let hostname = Files.line("/etc/hostname")
        let hosts = Files.line("/etc/hosts")
        defer {
            if let hostname { try? Files.write(Array((hostname + "\n").utf8), to: "/etc/hostname") }
            if let hosts { try? Files.write(Array((hosts + "\n").utf8), to: "/etc/hosts") }
        }
        try await RuntimeFixture.withBusybox { runtime in
            let pod = runtime.sandboxConfig("pod") {
                $0.hostname = ""
                $0.linux.securityContext.namespaceOptions.network = .node
            }
            let sandbox = try await runtime.runSandbox(pod)
            var config = runtime.containerConfig(
                "c",
                "cat /etc/hostname; echo $HOSTNAME; echo x >>/etc/hostname; echo x >>/etc/hosts"
            )
            config.linux.securityContext.namespaceOptions.network = .node
            let id = try await runtime.createContainer(sandbox, pod, config)
            try await runtime.startContainer(id)
            #expect(try await runtime.waitForExit(id).exitCode == 0)
            let name = Files.line("/proc/sys/kernel/hostname") ?? ""
            #expect(try runtime.log("pod", "c") == ["stdout F \(name)", "stdout F \(name)"])
            #expect(Files.line("/etc/hostname") == hostname)
            #expect(Files.line("/etc/hosts") == hosts)
            try await runtime.removeSandbox(sandbox)
        }
    }

    @Test func aSharedProcessNamespaceOutlivesItsFirstContainer() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let pod = runtime.sandboxConfig("pod") { $0.linux.securityContext.namespaceOptions.pid = .pod }
            let sandbox = try await runtime.runSandbox(pod)
            var ids: [String] = []
            // The first leaves an orphan, which somebody has to collect.
            for (name, script) in [("first", "(true & exec sleep 0.2) & sleep 0.5"), ("second", "sleep 1000")] {
                var config = runtime.containerConfig(name, script)
                config.linux.securityContext.namespaceOptions.pid = .pod
                ids.append(try await runtime.createContainer(sandbox, pod, config))
                try await runtime.startContainer(ids[ids.count - 1])
            }
            _ = try await runtime.waitForExit(ids[0])
            #expect(try await runtime.status(ids[1]).state == .containerRunning)
            let seen = try await runtime.exec(
                ids[1],
                "cat /proc/1/comm; ls /proc/1/root 2>&1 | head -n 1; ps -o stat,comm"
            )
            #expect(seen.output.hasPrefix("martlet-pause\n"))
            #expect(seen.output.contains("Permission denied"), "the holder's view of the host is nobody's")
            #expect(!seen.output.contains("\nZ"), "\(seen.output)")
            try await runtime.removeSandbox(sandbox)
            #expect(try HostTraces(runtime).isClean)
            // What has ended and nobody has collected yet has no command line.
            let running = try Files.names(in: "/proc").filter { Files.line("/proc/\($0)/cmdline")?.isEmpty == false }
            #expect(!running.contains { Files.line("/proc/\($0)/comm") == "martlet-pause" })
        }
    }

    @Test func aPodWhoseShimWasKilledIsNotReady() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let pod = runtime.sandboxConfig("pod")
            let sandbox = try await runtime.runSandbox(pod)
            let path = "\(runtime.configuration.state)/sandboxes/\(sandbox)/shim.pid"
            let shim = try #require(Files.line(path).flatMap { Int32($0) })
            try LinuxSystemCalls().kill(pid: shim, signal: Signal.kill)
            try await eventually { try await self.status(runtime, sandbox).status.state != .sandboxReady }
            #expect(try await self.status(runtime, sandbox).status.state == .sandboxNotready)
            let config = runtime.containerConfig("c", "true")
            let error = await #expect(throws: GRPCStatus.self) {
                _ = try await runtime.createContainer(sandbox, pod, config)
            }
            #expect(error?.code == .failedPrecondition)
            // As the kubelet does then.
            var next = pod
            next.metadata.attempt = 1
            let second = try await runtime.runSandbox(next)
            let id = try await runtime.createContainer(second, next, config)
            try await runtime.startContainer(id)
            #expect(try await runtime.waitForExit(id).exitCode == 0)
            for id in [sandbox, second] { try await runtime.removeSandbox(id) }
            #expect(try HostTraces(runtime).isClean)
        }
    }

    @Test func aStoppedPodKeepsNothingButItsRecords() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let pod = runtime.sandboxConfig("pod")
            let sandbox = try await runtime.runSandbox(pod)
            let config = runtime.containerConfig("c", "sleep 1000")
            let id = try await runtime.createContainer(sandbox, pod, config)
            try await runtime.startContainer(id)
            try await runtime.stopSandbox(sandbox)
            let traces = try HostTraces(runtime)
            #expect(traces.mounts.isEmpty && traces.shims == 0 && traces.links.isEmpty, "\(traces)")
            #expect(try await runtime.status(id).exitCode == 137)
            #expect(try await self.status(runtime, sandbox).status.state == .sandboxNotready)
            try await runtime.removeSandbox(sandbox)
            #expect(try HostTraces(runtime).isClean)
        }
    }

    private final class Log: Sendable {
        let events = Mutex<[CRI.ContainerEventResponse]>([])

        func types(_ id: String) -> [CRI.ContainerEventType] {
            self.events.withLock { $0.filter { $0.containerId == id }.map(\.containerEventType) }
        }
    }

    @Test func listenersAreToldOfSandboxesToo() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let events = runtime.client.serverStream(CRI.RuntimeService.getContainerEvents, CRI.GetEventsRequest())
            let log = Log()
            let listening = Task {
                for try await event in events { log.events.withLock { $0.append(event) } }
            }
            defer { listening.cancel() }
            // The stream has no greeting: pods come until one is seen.
            while log.events.withLock({ $0.isEmpty }) {
                try await runtime.removeSandbox(try await runtime.runSandbox(runtime.sandboxConfig("probe")))
            }
            let pod = runtime.sandboxConfig("pod")
            let sandbox = try await runtime.runSandbox(pod)
            let id = try await runtime.createContainer(sandbox, pod, runtime.containerConfig("c", "true"))
            try await runtime.removeContainer(id)
            try await runtime.removeSandbox(sandbox)
            try await eventually { log.types(sandbox).last == .containerDeletedEvent }
            #expect(
                log.types(sandbox) == [
                    .containerCreatedEvent, .containerStartedEvent, .containerStoppedEvent, .containerDeletedEvent,
                ]
            )
            #expect(log.types(id) == [.containerCreatedEvent, .containerStoppedEvent, .containerDeletedEvent])
            // Who is not told whose pod it was has to look at every pod.
            let owners = Set(log.events.withLock { $0.map(\.podSandboxStatus.metadata.uid) })
            #expect(owners == ["uid-probe", "uid-pod"])
        }
    }

    @Test func verboseStatusTellsWhatToolsLookFor() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let pod = runtime.sandboxConfig("pod")
            let sandbox = try await runtime.runSandbox(pod)
            let id = try await runtime.createContainer(sandbox, pod, runtime.containerConfig("c", "sleep 1000"))
            try await runtime.startContainer(id)
            let request = CRI.ContainerStatusRequest {
                $0.containerId = id
                $0.verbose = true
            }
            let response = try await runtime.client.call(CRI.RuntimeService.containerStatus, request)
            let info = try #require(response.info["info"])
            #expect(info.contains(#""log_path":"c.log""#))
            #expect(info.contains(#""sandboxID":"\#(sandbox)""#))
            #expect(info.contains(#""args":["/bin/sh","-c","sleep 1000"]"#))
            let pid = try #require(info.firstMatch(of: /"pid":([0-9]+),"removing"/)).1
            try await eventually { Files.line("/proc/\(pid)/comm") == "sleep" }
            let shared = try #require(try await self.status(runtime, sandbox, verbose: true).info["info"])
            #expect(shared.contains(#""type":"network"}"#) && shared.contains("/netns/\(sandbox)"))
            try await runtime.removeSandbox(sandbox)
        }
    }
}

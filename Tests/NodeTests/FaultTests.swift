import Linux
import RPC
import RPCMessages
import Runtime
import TestSupport
import Testing
import Wire

/// Programs of others that fail under the runtime: it says so, and nothing of the attempt is left.
@Suite(.isolatedRoot, .serialized) struct FaultTests {
    /// An OCI runtime that is killed in the middle of one kind of call.
    private func dyingRuntime(_ runtime: RuntimeFixture, in command: String) throws {
        let real = ["/usr/sbin/runc", "/usr/bin/runc", "/usr/bin/crun"].first(where: Files.exists) ?? ""
        let script = """
            #!/bin/sh
            case " $* " in *" \(command) "*) \(real) "$@"; kill -9 $$ ;; esac
            exec \(real) "$@"

            """
        try Files.write(Array(script.utf8), to: runtime.scratch + "/dying", mode: 0o755)
        try Files.setMode(runtime.scratch + "/dying", 0o755)
    }

    @Test(arguments: ["create", "start"])
    func anOCIRuntimeThatIsKilledLeavesNothing(_ command: String) async throws {
        try await RuntimeFixture.run(handlers: ["dying": "dying"]) { runtime in
            try await runtime.importBusybox()
            try self.dyingRuntime(runtime, in: command)
            let pod = runtime.sandboxConfig("pod")
            let request = CRI.RunPodSandboxRequest {
                $0.config = pod
                $0.runtimeHandler = "dying"
            }
            let sandbox = try await runtime.client.call(CRI.RuntimeService.runPodSandbox, request).podSandboxId
            let config = runtime.containerConfig("c", "sleep 1000")
            let error = await #expect(throws: GRPCStatus.self) {
                let id = try await runtime.createContainer(sandbox, pod, config)
                try await runtime.startContainer(id)
            }
            #expect(error?.message.contains("OCI runtime \(command) failed") == true, "\(String(describing: error))")
            try await runtime.removeSandbox(sandbox)
            #expect(try HostTraces(runtime).isClean)
        }
    }

    @Test func aNetworkThatFailsHalfWayIsTakenDown() async throws {
        try await RuntimeFixture.run { runtime in
            let path = runtime.configuration.cniConfDir + "/10-test.conflist"
            let list = try #require(Files.line(path))
            let broken = list.replacing(#""type":"portmap""#, with: #""type":"absent""#)
            try Files.write(Array(broken.utf8), to: path)
            let pod = runtime.sandboxConfig("pod")
            let error = await #expect(throws: GRPCStatus.self) { _ = try await runtime.runSandbox(pod) }
            #expect(error?.message.contains("CNI plugin absent is not in") == true)
            #expect(try HostTraces(runtime).isClean)
            let pods = try await runtime.client.call(CRI.RuntimeService.listPodSandbox, CRI.ListPodSandboxRequest())
            #expect(pods.items.isEmpty)
            try Files.write(Array(list.utf8), to: path)
            try await runtime.removeSandbox(try await runtime.runSandbox(pod))
        }
    }

    @Test func aPodWhoseLinkSomebodyDeletedIsAttachedAnew() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let pod = runtime.sandboxConfig("pod")
            let sandbox = try await runtime.runSandbox(pod)
            let id = try await runtime.createContainer(sandbox, pod, runtime.containerConfig("c", "sleep 1000"))
            try await runtime.startContainer(id)
            let before = try await runtime.exec(id, "ip -4 -o addr show eth0").output.split(separator: " ")
            let link = try #require(try HostTraces(runtime).links.first)
            try BusyboxImage.run("/sbin/ip", ["link", "delete", link])
            let after = try await eventualValue("the pod must get a link") {
                let shown = try await runtime.exec(id, "ip -4 -o addr show eth0 2>/dev/null").output
                return shown.isEmpty ? nil : shown.split(separator: " ")
            }
            #expect(after.dropFirst(3).first == before.dropFirst(3).first, "it has its address again")
            #expect(try HostTraces(runtime).links.count == 1)
            try await runtime.removeSandbox(sandbox)
            #expect(try HostTraces(runtime).isClean)
        }
    }

    @Test func aFloodOfOutputIsLoggedWhole() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let pod = runtime.sandboxConfig("pod")
            let sandbox = try await runtime.runSandbox(pod)
            let line = String(repeating: "x", count: 199)
            let script = "busybox yes \(line) | busybox head -n 20000; echo last"
            let id = try await runtime.createContainer(sandbox, pod, runtime.containerConfig("c", script))
            try await runtime.startContainer(id)
            #expect(try await runtime.waitForExit(id).exitCode == 0)
            let log = try runtime.log("pod", "c")
            #expect(log.count == 20_001)
            #expect(log.first == "stdout F " + line)
            #expect(log.last == "stdout F last")
            try await runtime.removeSandbox(sandbox)
        }
    }
}

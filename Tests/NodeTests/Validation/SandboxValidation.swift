import Linux
import RPC
import RPCMessages
import TestSupport
import Testing
import Wire

/// The areas "runtime info" and "PodSandbox" of the public CRI validation suite.
@Suite(.isolatedRoot, .serialized) struct SandboxValidation {
    @Test(arguments: RuntimeUnderTest.present)
    func theRuntimeSaysWhatItIs(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let version = try await runtime.client.call(CRI.RuntimeService.version, CRI.VersionRequest())
            #expect(version.runtimeApiVersion == "v1")
            #expect(version.runtimeName == kind.name)
            #expect(!version.version.isEmpty && !version.runtimeVersion.isEmpty)
            let status = try await runtime.client.call(CRI.RuntimeService.status, CRI.StatusRequest()).status
            let conditions = status.conditions.filter { ["RuntimeReady", "NetworkReady"].contains($0.type) }
            #expect(conditions.map(\.status) == [true, true])
            let usage = try await runtime.client.call(CRI.ImageService.imageFsInfo, CRI.ImageFsInfoRequest())
            #expect(usage.imageFilesystems.first?.fsId.mountpoint.hasPrefix("/") == true)
        }
    }

    @Test(arguments: RuntimeUnderTest.present)
    func sandboxesAreListedByWhatIsAsked(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let labels: @Sendable (String) -> (inout CRI.PodSandboxConfig) -> Void = { value in
                {
                    $0.labels = ["app": value]
                    $0.annotations = ["note": value]
                }
            }
            try await runtime.withPod("one", [], sandbox: labels("one")) { one, _ in
                try await runtime.withPod("two", [], sandbox: labels("two")) { two, _ in
                    func listed(_ change: (inout CRI.PodSandboxFilter) -> Void) async throws -> Set<String> {
                        var request = CRI.ListPodSandboxRequest()
                        change(&request.filter)
                        let list = try await runtime.client.call(CRI.RuntimeService.listPodSandbox, request)
                        return Set(list.items.map(\.id))
                    }
                    #expect(try await listed { _ in } == [one, two])
                    #expect(try await listed { $0.id = one } == [one])
                    #expect(try await listed { $0.labelSelector = ["app": "two"] } == [two])
                    #expect(try await listed { $0.labelSelector = ["app": "three"] }.isEmpty)
                    try await runtime.stopSandbox(one)
                    #expect(try await listed { $0.state.state = .sandboxReady } == [two])
                    #expect(try await listed { $0.state.state = .sandboxNotready } == [one])
                }
                let request = CRI.PodSandboxStatusRequest { $0.podSandboxId = one }
                let status = try await runtime.client.call(CRI.RuntimeService.podSandboxStatus, request).status
                #expect(status.state == .sandboxNotready)
                #expect(status.metadata.name == "one")
                #expect(status.annotations["note"] == "one")
                #expect(status.createdAt > 0)
            }
        }
    }

    @Test(arguments: RuntimeUnderTest.present)
    func stoppingAndRemovingMayBeRepeated(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            var last = ""
            try await runtime.withPod("pod", ["sleep 1000"]) { sandbox, containers in
                last = sandbox
                for _ in 0..<2 { try await runtime.stopContainer(containers[0]) }
                for _ in 0..<2 { try await runtime.removeContainer(containers[0]) }
                for _ in 0..<2 { try await runtime.stopSandbox(sandbox) }
            }
            try await runtime.removeSandbox(last)
            let unknown = String(repeating: "0", count: 64)
            // containerd 1.6 refuses to stop what it does not know; later ones do not.
            if kind == .martlet { try await runtime.stopSandbox(unknown) }
            try await runtime.removeSandbox(unknown)
            try await runtime.removeContainer(unknown)
            let request = CRI.PodSandboxStatusRequest { $0.podSandboxId = unknown }
            await #expect {
                _ = try await runtime.client.call(CRI.RuntimeService.podSandboxStatus, request)
            } throws: { ($0 as? GRPCStatus)?.code == .notFound }
        }
    }

    @Test(arguments: RuntimeUnderTest.present)
    func parametersNamesAndResolversAreThePods(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let script =
                "cat /proc/sys/kernel/shm_rmid_forced /proc/sys/net/ipv4/tcp_syncookies /etc/resolv.conf; hostname"
            let seen = try await runtime.output(
                "pod",
                script,
                sandbox: {
                    $0.linux.sysctls = ["kernel.shm_rmid_forced": "1", "net.ipv4.tcp_syncookies": "0"]
                    $0.dnsConfig = CRI.DNSConfig {
                        $0.servers = ["10.96.0.10", "10.96.0.11"]
                        $0.searches = ["default.svc.cluster.local", "svc.cluster.local"]
                        $0.options = ["ndots:5"]
                    }
                }
            )
            let expected = [
                "1", "0", "search default.svc.cluster.local svc.cluster.local", "nameserver 10.96.0.10",
                "nameserver 10.96.0.11", "options ndots:5", "pod",
            ]
            #expect(seen.lines == expected)
        }
    }
}

import Linux
import RPC
import RPCMessages
import TestSupport
import Testing
import Wire

/// The area "networking" of the public CRI validation suite.
@Suite(.isolatedRoot, .serialized, .enabled("needs curl") { Files.exists("/usr/bin/curl") })
struct NetworkValidation {
    private static func fetch(_ url: String) async throws -> String {
        try await eventualValue("\(url) must answer") {
            let child = Child(path: "/usr/bin/curl", arguments: ["-s", "-m", "2", url], environment: ["PATH=/usr/bin"])
            let outcome = try child.run(silenceMilliseconds: 60_000)
            return outcome.status == 0 ? String(decoding: outcome.output, as: UTF8.self) : nil
        }
    }

    private static let server = "echo served > /tmp/page; exec /bin/busybox httpd -f -p 8080 -h /tmp"

    @Test(arguments: RuntimeUnderTest.present)
    func portsOfTheHostReachThePod(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let port = Int32.random(in: 20_000..<30_000)
            let ports: @Sendable (inout CRI.PodSandboxConfig) -> Void = {
                $0.portMappings = [
                    CRI.PortMapping {
                        $0.containerPort = 8080
                        $0.hostPort = port
                    }
                ]
            }
            try await runtime.withPod("pod", [Self.server], sandbox: ports) { sandbox, _ in
                let request = CRI.PodSandboxStatusRequest { $0.podSandboxId = sandbox }
                let status = try await runtime.client.call(CRI.RuntimeService.podSandboxStatus, request).status
                #expect(try await Self.fetch("http://\(status.network.ip):8080/page") == "served\n")
                #expect(try await Self.fetch("http://127.0.0.1:\(port)/page") == "served\n")
            }
        }
    }

    @Test(arguments: RuntimeUnderTest.present)
    func containersOfAPodShareItsNetwork(_ kind: RuntimeUnderTest) async throws {
        try await kind.run { runtime in
            let client = "until wget -qO- http://127.0.0.1:8080/page; do sleep 0.1; done"
            try await runtime.withPod("pod", [Self.server, client]) { _, ids in
                let status = try await runtime.waitForExit(ids[1])
                #expect(status.exitCode == 0)
                try await eventually { try runtime.log("pod", "c1").contains("stdout F served") }
            }
        }
    }
}

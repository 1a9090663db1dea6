import Core
import KubernetesAPI
import RPC
import RPCMessages
import Synchronization
import Testing
import Transport
import Wire

@testable import Kubelet

/// Probes over the network, against what really listens.
struct ProberTests {
    private static let prober = HTTPProber(clock: SystemWallClock(), logger: ContainerListener.logger)
    private static let redirected = ProbeOutcome.warning("Probe terminated redirects, Response body: ")

    private static func request(_ path: String, _ port: Int32, sender: String = "probe") throws -> HTTPProbeRequest {
        let action = CoreV1.HTTPGetAction {
            $0.path = path
            $0.port = IntStr.IntOrString { $0.intVal = port }
        }
        let target = ProbeTarget(container: CoreV1.Container(), podIPs: ["127.0.0.1"])
        return try HTTPProbeRequest(action, target, sender: sender)
    }

    @Test func statusesDecide() async throws {
        let asked = Mutex<[String]>([])
        let pages = ContainerListener.Pages { head in
            asked.withLock { $0.append("\(head.method) \(head.path) \(head.headers.first("user-agent") ?? "")") }
            return (Int(head.path.dropFirst()) ?? 0, [:])
        }
        try await ContainerListener.run(pages) { port in
            for status in [200, 299, 302, 399] {
                let outcome = await Self.prober.run(try Self.request("\(status)", port), timeout: .seconds(10))
                #expect(outcome == (status < 300 ? .success : Self.redirected))
            }
            for status in [404, 500] {
                let outcome = await Self.prober.run(try Self.request("/\(status)", port), timeout: .seconds(10))
                #expect(outcome == .failure("HTTP probe failed with statuscode: \(status)"))
            }
        }
        #expect(asked.withLock { $0.first } == "GET /200 kube-probe/1.37")
    }

    @Test func redirectionsAreFollowedOnTheSameHost() async throws {
        let pages = ContainerListener.Pages { head in
            switch head.path {
            case "/login": (302, ["location": "/broken"])
            case "/a/relative": (307, ["location": "fine"])
            case "/a/fine": (200, [:])
            case "/away": (301, ["location": "http://example.invalid:1/x"])
            case "/loop": (302, ["location": "/loop"])
            default: (503, [:])
            }
        }
        try await ContainerListener.run(pages) { port in
            let expected: [(path: String, outcome: ProbeOutcome)] = [
                ("/login", .failure("HTTP probe failed with statuscode: 503")), ("/a/relative", .success),
                ("/away", Self.redirected),
                ("/loop", .failure("Get \"http://127.0.0.1:\(port)/loop\": stopped after 10 redirects")),
            ]
            for (path, outcome) in expected {
                let found = await Self.prober.run(try Self.request(path, port), timeout: .seconds(10))
                #expect(found == outcome, "\(path)")
            }
        }
    }

    @Test(arguments: [
        ("https://127.0.0.1/x?y", "https://127.0.0.1:443/x?y"), ("http://127.0.0.1:81", "http://127.0.0.1:81/"),
        ("/in?next=http://x/", "http://127.0.0.1:80/in?next=http://x/"), ("http://127.0.0.1@x/", nil),
        ("//x", nil), ("http://[::1]:81/", nil), ("http://127.0.0.1:99999/", nil),
    ]) func whereRedirectionsLead(_ location: String, _ url: String?) throws {
        let next = try Self.request("/a/b", 80).redirected(to: location)
        #expect(next?.url == url)
    }

    @Test func whoDoesNotListenIsNotWell() async throws {
        let port = try await ContainerListener.closedPort()
        let refused = "dial tcp 127.0.0.1:\(port): connect: connection refused"
        let http = await Self.prober.run(try Self.request("/", port), timeout: .seconds(10))
        #expect(http == .failure("Get \"http://127.0.0.1:\(port)/\": \(refused)"))
        #expect(await TCPProber.run(host: "127.0.0.1", port: Int(port), timeout: .seconds(10)) == .failure(refused))
    }

    @Test func aServerWithoutTLSIsNamed() async throws {
        try await ContainerListener.run(ContainerListener.Pages { _ in (200, [:]) }) { port in
            var request = try Self.request("/", port)
            request.isSecure = true
            let text = "Get \"https://127.0.0.1:\(port)/\": http: server gave HTTP response to HTTPS client"
            #expect(await Self.prober.run(request, timeout: .seconds(10)) == .failure(text))
        }
    }

    @Test func anEmptyHeaderRemovesTheDefault() throws {
        let action = CoreV1.HTTPGetAction {
            $0.port = IntStr.IntOrString { $0.intVal = 80 }
            $0.httpHeaders = [CoreV1.HTTPHeader { $0.name = "Accept" }]
        }
        let request = try HTTPProbeRequest(action, ProbeTarget(container: CoreV1.Container(), podIPs: []))
        #expect(request.head.headers.first("accept") == nil)
    }

    @Test func aServerWithoutTheServiceSaysSo() async throws {
        try await ContainerListener.run(GRPCRouter()) { port in
            let prober = GRPCProber(logger: ContainerListener.logger)
            guard
                case .failure(let text) = await prober.run(
                    host: "127.0.0.1",
                    port: Int(port),
                    service: "",
                    timeout: .seconds(10)
                )
            else {
                Issue.record("it answers for a service that it does not have")
                return
            }
            #expect(text.hasPrefix("error: this server does not implement the grpc health protocol"))
        }
    }

    @Test func aConnectionIsEnoughForTCP() async throws {
        try await ContainerListener.run(ContainerListener.Pages { _ in (500, [:]) }) { port in
            #expect(await TCPProber.run(host: "127.0.0.1", port: Int(port), timeout: .seconds(10)) == .success)
        }
    }

    @Test func servicesSayHowTheyAre() async throws {
        let router = GRPCRouter()
        router.register(GRPCHealth.Health.check) { request, _ in
            guard request.service != "unknown" else { throw GRPCStatus(.notFound, "no such service") }
            return GRPCHealth.HealthCheckResponse { $0.status = request.service == "ill" ? .notServing : .serving }
        }
        try await ContainerListener.run(router) { port in
            func outcome(_ service: String) async -> ProbeOutcome {
                await GRPCProber(logger: ContainerListener.logger).run(
                    host: "127.0.0.1",
                    port: Int(port),
                    service: service,
                    timeout: .seconds(10)
                )
            }
            #expect(await outcome("") == .success)
            #expect(await outcome("ill") == .failure("service unhealthy (responded with \"NOT_SERVING\")"))
            let unknown = "error: health rpc probe failed: rpc error: code = NotFound desc = no such service"
            #expect(await outcome("unknown") == .failure(unknown))
        }
    }
}

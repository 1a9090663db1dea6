import APIServer
import Core
import Identity
import Logging
import NIOCore
import Transport
import TransportTestSupport

/// Answers as a kubelet would, and says what it was asked.
struct FakeKubelet: HTTPHandler {
    /// Runs `body` with a server and a node `n` of which this is the kubelet.
    static func run(
        _ configure: (inout APIServer.Configuration) -> Void = { _ in },
        _ body: (TestServer) async throws -> Void
    ) async throws {
        let now = SystemWallClock().now()
        let authority = try CertificateAuthority(commonName: "test", now: now)
        let own = try authority.clientTLS("kube-apiserver", now: now)
        let kubelet = try HTTPServer(
            addresses: [.tcp(host: "127.0.0.1", port: 0)],
            tls: authority.serverTLS("kubelet", clients: .required, now: now),
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() },
            handler: FakeKubelet()
        )
        guard case .tcp(_, let port) = try await kubelet.bind().first else { throw TestFailure("no address") }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await kubelet.run() }
            try await TestServer.run(authority: authority) {
                $0.kubeletClient = own
                configure(&$0)
            } _: { server in
                try await Self.addNode(server, kubeletPort: port)
                try await body(server)
            }
            group.cancelAll()
        }
    }

    private static func addNode(_ server: TestServer, kubeletPort: Int) async throws {
        let account = #"{"metadata":{"name":"default"}}"#
        _ = try await server.send("POST", "/api/v1/namespaces/default/serviceaccounts", account)
        _ = try await server.send("POST", "/api/v1/nodes", #"{"metadata":{"name":"n"}}"#)
        let status = """
            {"status":{"addresses":[{"type":"InternalIP","address":"127.0.0.1"}],
            "daemonEndpoints":{"kubeletEndpoint":{"Port":\(kubeletPort)}}}}
            """
        let answer = try await server.mergePatch("/api/v1/nodes/n/status", status)
        guard answer.status == 200 else { throw TestFailure(answer.text) }
    }

    func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
        let user = request.peer.certificates.first.flatMap { try? X509Certificate(der: $0) }?.commonName ?? "nobody"
        do {
            let path = request.head.path
            if path.contains("/broken") {
                let text = ByteBuffer(string: "container \"broken\" in pod \"p\" is waiting to start")
                try await response.respond(status: 400, body: text)
                return
            }
            if path.contains("/moved") {
                try await response.respond(status: 307, headers: ["location": "https://elsewhere.invalid/"])
                return
            }
            if path.hasPrefix("/exec/") || path.hasPrefix("/portForward/") {
                let told = request.head.headers.filter { name, value in
                    name == "authorization" || name.hasPrefix("impersonate-") || value.contains("bearer")
                }.map(\.name)
                let text = ([path] + told).joined(separator: " ")
                try await response.respond(status: 418, body: ByteBuffer(string: text))
                return
            }
            if path == "/metrics/resource" {
                try await response.respond(status: 200, body: ByteBuffer(string: FakeUsage.text()))
                return
            }
            try await response.sendHead(status: 200, headers: ["content-type": "text/plain"])
            try await response.write(ByteBuffer(string: "\(user)\n"))
            try await response.write(ByteBuffer(string: request.head.path + "\n"))
            try await response.finish()
        } catch {
            response.reset()
        }
    }
}

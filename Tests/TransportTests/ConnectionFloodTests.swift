import NIOCore
import TestSupport
import Testing
import Transport
import TransportTestSupport

/// Servers that a stranger floods with connections from the address of their honest clients.
@Suite(.timeLimit(.minutes(2))) struct ConnectionFloodTests {
    /// With 64 descriptors, one source may hold 8 anonymous connections.
    private static var limits: HTTPLimits {
        var limits = HTTPLimits()
        limits.connectionGate = ConnectionGate { 64 }
        limits.headTimeout = .seconds(300)
        return limits
    }

    /// Answers with the client's port, which identifies the connection. A request for `/login` authenticates.
    @Sendable private static func tellPort(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async throws {
        if request.head.path == "/login" { request.connection?.didAuthenticate(as: "ann") }
        try await response.respond(status: 200, body: ByteBuffer(string: "\(request.peer.remotePort ?? 0)"))
    }

    /// Reports whether a client's connection outlasts a flood. Either way the client must be served during the flood.
    private static func outlastsFlood(_ client: HTTPClient, path: String, at endpoint: HTTPEndpoint) async throws
        -> Bool
    {
        let head = HTTPRequestHead(method: "GET", path: path)
        let before = try await client.execute(head).text()
        let idle = try await IdleConnections(40, to: endpoint)
        defer { idle.close() }
        try await eventually { idle.openCount <= 8 }
        let after = try await client.execute(head).text()
        await client.shutdown()
        return before == after
    }

    @Test(arguments: [HTTPClientOptions.Version.http1, .http2], ["/login", "/"])
    func onlyAnonymousConnectionsMakeRoom(_ version: HTTPClientOptions.Version, _ path: String) async throws {
        try await TestServer.run(limits: Self.limits, answer: Self.tellPort) { endpoint in
            let outlasts = try await Self.outlastsFlood(TestServer.client(endpoint, version), path: path, at: endpoint)
            #expect(outlasts == (path == "/login"))
        }
    }

    /// The flood consists of handshakes that never end.
    @Test(arguments: [TLSServerConfiguration.ClientCertificates.required, .optional, .unverified])
    func onlyAVerifiedCertificateAuthenticates(_ policy: TLSServerConfiguration.ClientCertificates) async throws {
        let certificates = try TestCertificates()
        try await TestServer.run(tls: certificates.server(policy), limits: Self.limits, answer: Self.tellPort) {
            endpoint in
            let client = try TestServer.client(endpoint, tls: certificates.client("ann"))
            let outlasts = try await Self.outlastsFlood(client, path: "/", at: endpoint)
            #expect(outlasts == (policy != .unverified))
        }
    }

    @Test func aRelayKeepsTheConnectionsThatItsServerHasAnswered() async throws {
        try await TestServer.run(answer: Self.tellPort) { server in
            guard case .tcp(let host, let port) = server else { throw CancellationError() }
            let relay = TCPRelay(gate: ConnectionGate { 64 }, logger: TestServer.logger) { _ in
                [TCPRelay.Target(host: host, port: port)]
            }
            let (ports, bound) = AsyncStream.makeStream(of: Int.self)
            async let _: Void = relay.run(host: host, port: 0) { bound.yield($0) }
            let endpoint = HTTPEndpoint.tcp(host: host, port: try #require(await ports.first { _ in true }))
            let outlasts = try await Self.outlastsFlood(TestServer.client(endpoint), path: "/", at: endpoint)
            #expect(outlasts)
        }
    }
}

import APIServer
import Core
import Foundation
import Identity
import KubernetesAPI
import Logging
import NIOCore
import Store
import Transport
import TransportTestSupport
import Wire

/// A server on a loopback port over a store in memory.
struct TestServer: Sendable {
    let port: Int
    let store: MemoryStore
    let authority: CertificateAuthority
    let admin: HTTPClient

    /// The CA and the bootstrap objects of a server with the default settings. Making them is most of a server's start.
    private static let template = Task {
        let authority = try CertificateAuthority(commonName: "test", now: SystemWallClock().now())
        let store = MemoryStore()
        try await Self.runUntilStopped(authority: authority, store: store) { server, _ in
            _ = try await server.send("GET", "/readyz")
        }
        return (authority: authority, store: store)
    }

    /// Runs `body` against a server. By default it has the shared CA and a copy of the bootstrapped store, so that a
    /// test may still change or count any object. A test of what the first start does passes an empty store.
    static func run(
        authority: CertificateAuthority? = nil,
        store: MemoryStore? = nil,
        _ configure: (inout APIServer.Configuration) -> Void = { _ in },
        _ body: (TestServer) async throws -> Void
    ) async throws {
        let template = try await Self.template.value
        let authority = authority ?? template.authority
        let store = store ?? template.store.copy()
        try await Self.runUntilStopped(authority: authority, store: store, configure) { server, _ in
            try await body(server)
        }
    }

    /// Runs `body`, which may tell the server to stop, against a server of its own.
    static func runUntilStopped(
        authority: CertificateAuthority? = nil,
        store: MemoryStore = MemoryStore(),
        _ configure: (inout APIServer.Configuration) -> Void = { _ in },
        _ body: (TestServer, _ stop: @Sendable () -> Void) async throws -> Void
    ) async throws {
        let now = SystemWallClock().now()
        let authority = try authority ?? CertificateAuthority(commonName: "test", now: now)
        let tls = try authority.serverTLS("apiserver", clients: .unverified, now: now)
        var configuration = APIServer.Configuration(tls: tls)
        configuration.addresses = [.tcp(host: "127.0.0.1", port: 0)]
        configure(&configuration)
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let server = try APIServer(configuration: configuration, store: store, logger: logger)
        guard case .tcp(_, let port) = try await server.bind().first else { throw TestFailure("no address") }
        try await withThrowingTaskGroup(of: Void.self) { group in
            let running = Task { try await server.run() }
            group.addTask { try await running.value }
            let admin = try Self.client(port, authority, user: "admin", groups: ["system:masters"])
            let test = TestServer(port: port, store: store, authority: authority, admin: admin)
            let outcome: Result<Void, any Error>
            do {
                outcome = .success(try await body(test) { running.cancel() })
            } catch {
                outcome = .failure(error)
            }
            await admin.shutdown()
            running.cancel()
            while let result = await group.nextResult() { _ = result }
            try outcome.get()
        }
    }

    /// A client that shows a certificate of the cluster; none where `user` is nil.
    static func client(
        _ port: Int,
        _ authority: CertificateAuthority,
        user: String?,
        groups: [String] = [],
        version: HTTPClientOptions.Version = .http2
    ) throws -> HTTPClient {
        try Self.client(port, try authority.clientTLS(user, groups: groups), version: version)
    }

    static func client(
        _ port: Int,
        _ tls: TLSClientConfiguration,
        version: HTTPClientOptions.Version = .http2
    ) throws -> HTTPClient {
        var options = HTTPClientOptions()
        options.version = version
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        return try HTTPClient(endpoint: .tcp(host: "127.0.0.1", port: port), tls: tls, options: options, logger: logger)
    }

    /// A further client of the administrator.
    func adminClient(version: HTTPClientOptions.Version) throws -> HTTPClient {
        try Self.client(self.port, self.authority, user: "admin", groups: ["system:masters"], version: version)
    }

    /// A client with the certificate of a node's kubelet.
    func client(ofNode name: String) throws -> HTTPClient {
        try Self.client(self.port, self.authority, user: "system:node:\(name)", groups: ["system:nodes"])
    }

    /// Sends a request as the administrator.
    func send(
        _ method: String,
        _ path: String,
        _ body: String? = nil,
        headers: HTTPHeaders = [:]
    ) async throws -> TestResponse {
        try await Self.send(self.admin, method, path, body.map { Array($0.utf8) }, headers: headers)
    }

    /// Sends a server-side apply as the administrator.
    func apply(_ path: String, _ body: String, manager: String = "a", query: String = "") async throws -> TestResponse {
        try await self.send("PATCH", "\(path)?fieldManager=\(manager)\(query)", body, headers: ApplyTests.headers)
    }

    static func send(
        _ client: HTTPClient,
        _ method: String,
        _ path: String,
        _ body: [UInt8]? = nil,
        headers: HTTPHeaders = [:]
    ) async throws -> TestResponse {
        let head = HTTPRequestHead(method: method, path: path, headers: headers)
        let response = try await client.execute(head, body: body.map { ByteBuffer(bytes: $0) }, timeout: .seconds(120))
        let bytes = try await response.body.collect(upTo: 64 << 20)
        return TestResponse(status: response.status, headers: response.headers, bytes: Array(bytes.readableBytesView))
    }
}

struct TestFailure: Error, CustomStringConvertible {
    var description: String
    init(_ description: String) { self.description = description }
}

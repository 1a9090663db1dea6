import Identity
import NIOCore
import Testing
import Transport

/// Who may talk to whom over TLS.
@Suite(.timeLimit(.minutes(1))) struct TLSTests {
    private static let head = HTTPRequestHead(method: "GET", path: "/")

    /// Answers with the protocol and the client's name.
    @Sendable private static func tellWho(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async throws {
        let name = try request.peer.certificates.first.map { try X509Certificate(der: $0).commonName }
        let text = "\(request.version.rawValue) \(request.head.scheme) \(name ?? "nobody")"
        try await response.respond(status: 200, body: ByteBuffer(string: text))
    }

    private static func ask(
        _ endpoint: HTTPEndpoint,
        _ tls: TLSClientConfiguration,
        _ version: HTTPClientOptions.Version = .negotiated
    ) async throws -> String {
        let client = try TestServer.client(endpoint, version, tls: tls)
        do {
            let text = try await client.execute(Self.head).text()
            await client.shutdown()
            return text
        } catch {
            await client.shutdown()
            throw error
        }
    }

    @Test func theProtocolIsNegotiated() async throws {
        let certificates = try TestCertificates()
        try await TestServer.run(tls: certificates.server(), answer: Self.tellWho) { (endpoint) async throws in
            let tls = try certificates.client()
            #expect(try await Self.ask(endpoint, tls) == "HTTP/2.0 https nobody")
            #expect(try await Self.ask(endpoint, tls, .http1) == "HTTP/1.1 https nobody")
            #expect(try await Self.ask(endpoint, tls, .http2) == "HTTP/2.0 https nobody")
        }
    }

    @Test func anOptionalClientCertificateIsShownToTheHandler() async throws {
        let certificates = try TestCertificates()
        try await TestServer.run(tls: certificates.server(.optional), answer: Self.tellWho) { (endpoint) async throws in
            #expect(try await Self.ask(endpoint, certificates.client("ann")) == "HTTP/2.0 https ann")
            #expect(try await Self.ask(endpoint, certificates.client()) == "HTTP/2.0 https nobody")
        }
    }

    @Test func aRequiredClientCertificateIsRequired() async throws {
        let certificates = try TestCertificates()
        try await TestServer.run(tls: certificates.server(.required), answer: Self.tellWho) { (endpoint) async throws in
            #expect(try await Self.ask(endpoint, certificates.client("ann")) == "HTTP/2.0 https ann")
            let error = await #expect(throws: TransportError.self) {
                _ = try await Self.ask(endpoint, certificates.client())
            }
            #expect(error.map { [.connectionLost, .connectFailed, .refused].contains($0.code) } == true)
        }
    }

    @Test func aClientOfAnotherAuthorityIsTurnedAway() async throws {
        let certificates = try TestCertificates()
        let other = try TestCertificates("other")
        try await TestServer.run(tls: certificates.server(.optional), answer: Self.tellWho) { (endpoint) async throws in
            var tls = try other.client("eve")
            tls.trust = .authorities(pem: certificates.authority.certificatePEM)
            await #expect(throws: TransportError.self) { _ = try await Self.ask(endpoint, tls) }
        }
    }

    @Test func aServerOfAnotherAuthorityIsNotTrusted() async throws {
        let certificates = try TestCertificates()
        let other = try TestCertificates("other")
        try await TestServer.run(tls: certificates.server(), answer: Self.tellWho) { (endpoint) async throws in
            let error = await #expect(throws: TransportError.self) { _ = try await Self.ask(endpoint, other.client()) }
            #expect(error?.code == .connectFailed)
            var anyone = TLSClientConfiguration()
            anyone.trust = .anyone
            #expect(try await Self.ask(endpoint, anyone) == "HTTP/2.0 https nobody")
        }
    }

    @Test func theServersNameMustBeRight() async throws {
        let certificates = try TestCertificates()
        try await TestServer.run(tls: certificates.server(addresses: []), answer: Self.tellWho) {
            (endpoint) async throws in
            var tls = try certificates.client()
            tls.serverName = "elsewhere.test"
            let error = await #expect(throws: TransportError.self) { _ = try await Self.ask(endpoint, tls) }
            #expect(error?.code == .connectFailed)
            tls.serverName = "localhost"
            #expect(try await Self.ask(endpoint, tls) == "HTTP/2.0 https nobody")
        }
    }

    @Test func aReloadedCertificateIsUsedForNewConnections() async throws {
        let before = try TestCertificates("before")
        let after = try TestCertificates("after")
        let server = try HTTPServer(
            addresses: [.tcp(host: "127.0.0.1", port: 0)],
            tls: before.server(),
            logger: TestServer.logger,
            handler: ClosureHandler(answer: Self.tellWho)
        )
        let endpoint = try await server.bind()[0]
        try await withThrowingTaskGroup { group in
            group.addTask { try await server.run() }
            defer { group.cancelAll() }
            let old = try TestServer.client(endpoint, tls: before.client())
            _ = try await old.execute(Self.head).text()
            try server.reload(tls: after.server())
            _ = try await old.execute(Self.head).text()
            _ = try await Self.ask(endpoint, after.client())
            await #expect(throws: TransportError.self) { _ = try await Self.ask(endpoint, before.client()) }
            await old.shutdown()
        }
    }

    /// Who has a new certificate is known by it with the next request, while what is under way goes on as it was.
    @Test(arguments: [HTTPClientOptions.Version.http1, .http2])
    func aRenewedClientCertificateIsShownAtOnce(version: HTTPClientOptions.Version) async throws {
        let certificates = try TestCertificates()
        let shown = RenewableCertificate(chainPEM: "", privateKeyPEM: "")
        @Sendable func renew(_ name: String) throws {
            let pair = try certificates.issue(name, .client)
            try shown.renew(chainPEM: pair.certificatePEM, privateKeyPEM: pair.privateKeyPEM)
        }
        let slowly: @Sendable (HTTPServerRequest, HTTPResponseWriter) async throws -> Void = {
            _ = try await $0.collectBody(upTo: 100)
            try await Self.tellWho($0, $1)
        }
        try await TestServer.run(tls: certificates.server(.optional), answer: slowly) { (endpoint) async throws in
            var tls = try certificates.client()
            tls.certificate = shown
            // No more connections than one certificate needs: those of older ones must not stand in the way.
            let client = try TestServer.client(endpoint, version, tls: tls) { $0.connectionsMax = 2 }
            func ask() async throws -> String? {
                try await client.execute(Self.head).text().split(separator: " ").last.map(String.init)
            }
            #expect(try await ask() == "nobody")
            try renew("ann")
            #expect(try await ask() == "ann")
            let underWay = try await client.open(HTTPRequestHead(method: "POST", path: "/"))
            for name in ["ben", "cay", "dan"] {
                try renew(name)
                #expect(try await ask() == name)
            }
            try await underWay.body.finish()
            #expect(try await underWay.response().text().hasSuffix(" ann"))
            let (one, other) = try (certificates.issue("eve", .client), certificates.issue("fay", .client))
            #expect(throws: TransportError.self) {
                try shown.renew(chainPEM: one.certificatePEM, privateKeyPEM: other.privateKeyPEM)
            }
            #expect(try await ask() == "dan")
            await client.shutdown()
        }
    }

    @Test func aRenewedServerCertificateIsShownToNewConnections() async throws {
        let (before, after) = try (TestCertificates("before"), TestCertificates("after"))
        let (old, new) = try (
            before.issue("s", .server, addresses: ["127.0.0.1"]), after.issue("s", .server, addresses: ["127.0.0.1"])
        )
        let shown = RenewableCertificate(chainPEM: old.certificatePEM, privateKeyPEM: old.privateKeyPEM)
        try await TestServer.run(tls: TLSServerConfiguration(certificate: shown), answer: Self.tellWho) {
            (endpoint) async throws in
            let open = try TestServer.client(endpoint, tls: before.client())
            _ = try await open.execute(Self.head).text()
            try shown.renew(chainPEM: new.certificatePEM, privateKeyPEM: new.privateKeyPEM)
            _ = try await open.execute(Self.head).text()
            _ = try await Self.ask(endpoint, after.client())
            await #expect(throws: TransportError.self) { _ = try await Self.ask(endpoint, before.client()) }
            await open.shutdown()
        }
    }

    @Test func brokenCertificatesAreRefusedAtOnce() {
        let error = #expect(throws: TransportError.self) {
            _ = try HTTPServer(
                addresses: [],
                tls: TLSServerConfiguration(certificateChainPEM: "no", privateKeyPEM: "no"),
                logger: TestServer.logger,
                handler: ClosureHandler { _, _ in }
            )
        }
        #expect(error?.code == .badCredentials)
    }
}

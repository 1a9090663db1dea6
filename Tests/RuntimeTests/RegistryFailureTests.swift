import Core
import Identity
import Linux
import Logging
import NIOCore
import Synchronization
import Testing
import Transport

@testable import Runtime

/// What users read of a pull that fails: the cause, and what to do about it.
@Suite(.timeLimit(.minutes(1))) struct RegistryFailureTests {
    /// Answers every request alike, except that it has nothing under a digest.
    private struct Answer: HTTPHandler {
        var status = 200
        var headers: HTTPHeaders = [:]
        var body = ""

        func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
            var headers = self.headers
            let status = request.head.path.contains("sha256:") ? 404 : self.status
            headers.set("content-length", "\(self.body.utf8.count)")
            try? await response.sendHead(status: status, headers: headers)
            try? await response.write(ByteBuffer(string: self.body))
            try? await response.finish()
        }
    }

    private static var logger: Logger { Logger(label: "test") { _ in SwiftLogNoOpLogHandler() } }

    /// The message of a failed pull of `app:v1` from a registry that is called with TLS or without, with `HOST` for it.
    private func message(
        _ answer: Answer,
        tls: TLSServerConfiguration? = nil,
        callsSecurely: Bool = false,
        credentials: RegistryCredentials? = nil
    ) async throws -> String {
        let server = try HTTPServer(
            addresses: [.tcp(host: "127.0.0.1", port: 0)],
            tls: tls,
            logger: Self.logger,
            handler: answer
        )
        guard case .tcp(_, let port)? = try await server.bind().first else { return "" }
        let running = Task { try await server.run() }
        defer { running.cancel() }
        let directory = "/tmp/martlet-failures-\(UInt32.random(in: 0...UInt32.max))"
        defer { try? Files.removeTree(directory) }
        let registry = "127.0.0.1:\(port)"
        if callsSecurely {
            // Loopback is called without otherwise.
            try Files.makeDirectories("\(directory)/certs.d/\(registry)")
            let settings = Array("server = \"https://\(registry)\"".utf8)
            try Files.write(settings, to: "\(directory)/certs.d/\(registry)/hosts.toml")
        }
        let store = try ImageStore(directory: directory + "/images")
        let hosts = RegistryHosts(directory: directory + "/certs.d")
        let error = await #expect(throws: RuntimeError.self) {
            _ = try await store.pull("\(registry)/app:v1", from: hosts, credentials: credentials, logger: Self.logger)
        }
        return (error?.message ?? "").replacing(registry, with: "HOST").replacing(directory, with: "/etc/martlet")
    }

    @Test func aRegistryWithoutTLSIsNamed() async throws {
        let message = try await self.message(Answer(), callsSecurely: true)
        #expect(
            message == """
                HOST/app:v1: HOST speaks HTTP, not HTTPS; say so in /etc/martlet/certs.d/HOST/hosts.toml: \
                server = "http://HOST"
                """
        )
    }

    @Test func anUnknownAuthorityIsNamed() async throws {
        let authority = try CertificateAuthority(commonName: "own", now: SystemWallClock().now())
        let profile = CertificateProfile(commonName: "r", dnsNames: [], ipAddresses: ["127.0.0.1"], usages: [.server])
        let pair = try authority.issue(profile, now: SystemWallClock().now())
        let tls = TLSServerConfiguration(
            certificateChainPEM: pair.certificatePEM,
            privateKeyPEM: pair.privateKeyPEM,
            clientCAPEM: authority.certificatePEM,
            clientCertificates: .none
        )
        #expect(
            try await self.message(Answer(), tls: tls, callsSecurely: true) == """
                HOST/app:v1: the certificate of HOST is not trusted: x509: certificate signed by unknown authority \
                (subject "r", issuer "own"); set its CA in /etc/martlet/certs.d/HOST/hosts.toml: ca = "FILE.pem"
                """
        )
    }

    @Test func whoMustShowCredentialsIsTold() async throws {
        let basic = Answer(status: 401, headers: ["www-authenticate": "Basic realm=\"x\""])
        #expect(
            try await self.message(basic) == """
                HOST/app:v1: the image does not exist, or the registry wants credentials: the pod's \
                imagePullSecrets have none for this registry (401 Unauthorized)
                """
        )
        #expect(
            try await self.message(basic, credentials: .basic(user: "ann", password: "secret")) == """
                HOST/app:v1: the registry refuses the credentials of the pull secret, or they are not for this image \
                (401 Unauthorized)
                """
        )
    }

    /// Asks for a token of its own, and notes the credentials of each request.
    private final class BlobStore: HTTPHandler {
        let shown = Mutex<[String]>([])

        func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
            let credentials = request.head.headers.first("authorization") ?? "none"
            self.shown.withLock { $0.append(credentials) }
            let challenge = "Bearer realm=\"http://\(request.head.authority)/token\""
            try? await response.respond(status: 401, headers: ["www-authenticate": challenge, "content-length": "0"])
        }
    }

    @Test func aHostThatTheRegistryRedirectsToGetsNoCredentials() async throws {
        let store = BlobStore()
        let server = try HTTPServer(
            addresses: [.tcp(host: "127.0.0.1", port: 0)],
            tls: nil,
            logger: Self.logger,
            handler: store
        )
        guard case .tcp(_, let port)? = try await server.bind().first else {
            throw RuntimeError(.internal, "no address")
        }
        let running = Task { try await server.run() }
        defer { running.cancel() }
        let redirect = Answer(status: 307, headers: ["location": "http://127.0.0.1:\(port)/elsewhere"])
        _ = try await self.message(redirect, credentials: .basic(user: "ann", password: "secret"))
        let shown = store.shown.withLock { $0 }
        #expect(Set(shown) == ["none"])
    }

    @Test func whatIsMissingIsNamed() async throws {
        let tag = Answer(status: 404, body: #"{"errors":[{"code":"MANIFEST_UNKNOWN","message":"x","detail":{}}]}"#)
        #expect(try await self.message(tag) == "HOST/app:v1: not found: HOST has no tag v1")
        let name = Answer(status: 404, body: #"{"errors":[{"code":"NAME_UNKNOWN"}]}"#)
        #expect(try await self.message(name) == "HOST/app:v1: not found: HOST has no repository app")
        let page = Answer(status: 404, body: "<html>")
        #expect(try await self.message(page) == "HOST/app:v1: not found: HOST has no tag v1")
    }

    @Test func anotherPlatformIsNamed() async throws {
        let digest = ImageDigest(of: [])
        let platforms = [#"{"os":"linux","architecture":"s390x"}"#, #"{"os":"unknown","architecture":"unknown"}"#]
        let variants = platforms.map { #"{"mediaType":"x","size":1,"digest":"\#(digest)","platform":\#($0)}"# }
        let index = #"{"schemaVersion":2,"manifests":[\#(variants.joined(separator: ","))]}"#
        #expect(
            try await self.message(Answer(body: index))
                == "HOST/app:v1: not found for \(ImagePlatform.current); available platforms: linux/s390x"
        )
    }

    @Test func whoDoesNotListenIsNamed() async throws {
        let store = try ImageStore(directory: "/tmp/martlet-failures-\(UInt32.random(in: 0...UInt32.max))")
        defer { try? Files.removeTree(store.paths.root) }
        let error = await #expect(throws: RuntimeError.self) {
            _ = try await store.pull("127.0.0.1:1/app:v1", logger: Self.logger)
        }
        let reason = "dial tcp 127.0.0.1:1: connect: connection refused"
        #expect(error?.message == "127.0.0.1:1/app:v1: cannot reach 127.0.0.1:1: \(reason)")
        #expect(error?.code == .unavailable)
    }

    @Test func aMissingPartIsNotTakenForAMissingTag() async throws {
        let digest = ImageDigest(of: [])
        let part = #"{"size":1,"digest":"\#(digest)"}"#
        let index = Answer(body: #"{"schemaVersion":2,"manifests":[\#(part)]}"#)
        #expect(try await self.message(index) == "HOST/app:v1: not found: HOST has no manifest \(digest)")
        let manifest = Answer(body: #"{"schemaVersion":2,"config":\#(part),"layers":[]}"#)
        #expect(try await self.message(manifest) == "HOST/app:v1: not found: HOST has no blob \(digest)")
    }

    @Test func whatIsNoImageIsNamed() async throws {
        let type = "application/vnd.cncf.helm.config.v1+json"
        let config = #"{"mediaType":"\#(type)","size":1,"digest":"\#(ImageDigest(of: []))"}"#
        let chart = Answer(body: #"{"schemaVersion":2,"config":\#(config),"layers":[]}"#)
        #expect(try await self.message(chart) == "HOST/app:v1: not a container image, but \(type)")
        #expect(try await self.message(Answer(body: #"{"schemaVersion":1}"#)).contains("obsolete schema 1"))
        #expect(try await self.message(Answer(body: "\n<html>")).contains("sent a web page for tag v1"))
    }

    @Test func theRegistrysOwnReasonIsShown() async throws {
        let answer = Answer(status: 412, body: #"{"errors":[{"code":"DENIED","message":"not\nsigned"}]}"#)
        #expect(
            try await self.message(answer)
                == "HOST/app:v1: failed to fetch tag v1: unexpected status from GET request to "
                + "http://HOST/v2/app/manifests/v1: 412 Precondition Failed; the registry says: not signed"
        )
    }

    @Test(arguments: [
        "403 Forbidden", "429 Too Many Requests", "500 Internal Server Error", "502 Bad Gateway",
        "503 Service Unavailable", "504 Gateway Timeout",
    ])
    func aStatusIsGivenInWords(_ words: String) async throws {
        let status = try #require(Int(words.prefix(3)))
        #expect(try await self.message(Answer(status: status)).contains(words))
    }

    @Test func aQuotaIsReportedAtOnce() async throws {
        let message = try await self.message(Answer(status: 429, headers: ["retry-after": "3600"]))
        #expect(message == "HOST/app:v1: rate limited by the registry (429 Too Many Requests); try again later")
    }

    @Test func tooManyLayersAreRefusedBeforeAnyIsFetched() async throws {
        let part = #"{"size":1,"digest":"\#(ImageDigest(of: []))"}"#
        let layers = Array(repeating: part, count: 257).joined(separator: ",")
        let message = try await self.message(
            Answer(body: #"{"schemaVersion":2,"config":\#(part),"layers":[\#(layers)]}"#)
        )
        #expect(message.hasSuffix(" has 257 layers, and at most 256 are supported"))
    }
}

import APIServer
import Core
import Documents
import Identity
import KubernetesAPI
import NIOCore
import TestSupport
import Testing
import Transport
import TransportTestSupport

/// How fast what was given to somebody is taken back, on connections that are open.
struct RevocationTests {
    private static let core = "/api/v1/namespaces/default"
    private static let pods = Self.core + "/pods"

    private static func get(_ client: HTTPClient, _ path: String, _ token: String? = nil) async throws -> Int {
        let headers: HTTPHeaders = token.map { ["authorization": "Bearer \($0)"] } ?? [:]
        return try await TestServer.send(client, "GET", path, headers: headers).status
    }

    @Test func tokensEndWithTheirAccount() async throws {
        let key = try await ServiceAccountKey()
        try await TestServer.run {
            $0.serviceAccountKey = key
        } _: { server in
            let accounts = Self.core + "/serviceaccounts"
            try await server.make(accounts, #"{"metadata":{"name":"bot"}}"#)
            try await server.make(
                Self.core + "/secrets",
                """
                {"metadata":{"name":"t","annotations":{"kubernetes.io/service-account.name":"bot"}},
                "type":"kubernetes.io/service-account-token"}
                """
            )
            let issued = try await server.send("POST", accounts + "/bot/token", #"{"spec":{}}"#)
            let held = try await server.send("GET", Self.core + "/secrets/t")
            let bytes = try #require(held["data.token"]?.string.flatMap { Base64.decode($0).bytes })
            let tokens = [try #require(issued["status.token"]?.string), String(decoding: bytes, as: UTF8.self)]
            let bot = try TestServer.client(server.port, server.authority, user: nil)
            for token in tokens { #expect(try await Self.get(bot, Self.pods, token) == 403) }
            #expect(try await server.send("DELETE", accounts + "/bot").status == 200)
            for token in tokens { #expect(try await Self.get(bot, Self.pods, token) == 401) }
            // Another account of the same name is another account.
            try await server.make(accounts, #"{"metadata":{"name":"bot"}}"#)
            for token in tokens { #expect(try await Self.get(bot, Self.pods, token) == 401) }
            await bot.shutdown()
        }
    }

    @Test func rightsEndWithTheirBinding() async throws {
        try await TestServer.run { server in
            let bindings = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings"
            let binding = """
                {"metadata":{"name":"jane"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole",
                "name":"view"},"subjects":[{"kind":"User","apiGroup":"rbac.authorization.k8s.io","name":"jane"}]}
                """
            try await server.make(bindings, binding)
            let jane = try TestServer.client(server.port, server.authority, user: "jane")
            try await eventually { try await Self.get(jane, Self.pods) == 200 }
            #expect(try await server.send("DELETE", bindings + "/jane").status == 200)
            try await eventually { try await Self.get(jane, Self.pods) == 403 }
            await jane.shutdown()
        }
    }

    @Test func certificatesEndWithTheirAuthority() async throws {
        let now = SystemWallClock().now()
        let staying = try CertificateAuthority(commonName: "staying", now: now)
        let leaving = try CertificateAuthority(commonName: "leaving", now: now)
        let both = staying.certificatePEM + leaving.certificatePEM
        try await ConfigurationText.with(both) { file in
            try await TestServer.run(authority: staying) {
                $0.tls.clientCAPEM = both
                $0.files.clientAuthority = file.path
            } _: { server in
                let pair = try leaving.issue(
                    CertificateProfile(commonName: "jane", organizations: ["system:masters"], usages: [.client]),
                    now: now
                )
                let tls = staying.clientTLS(showing: pair)
                let jane = try TestServer.client(server.port, tls)
                #expect(try await Self.get(jane, Self.pods) == 200)
                let head = HTTPRequestHead(method: "GET", path: Self.core + "/configmaps?watch=1")
                let watch = try await jane.execute(head)
                var events = watch.body.makeAsyncIterator()

                try file.write(staying.certificatePEM)
                try await eventually { try await Self.get(jane, Self.pods) == 401 }
                #expect(try await Self.get(server.admin, Self.pods) == 200)
                let map = "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication"
                try await eventually {
                    try await server.send("GET", map)["data.client-ca-file"] == .string(staying.certificatePEM)
                }
                // As in Kubernetes, who may watch is decided when a watch begins.
                try await server.make(Self.core + "/configmaps", #"{"metadata":{"name":"late"}}"#)
                let event = try #require(try await events.next())
                #expect(String(buffer: event).contains("late"))

                try file.write(both)
                try await eventually { try await Self.get(jane, Self.pods) == 200 }
                await jane.shutdown()
            }
        }
    }

    /// A certificate that nobody vouches for is no reason to refuse who shows a good token, too.
    @Test func tokensCountBesideForeignCertificates() async throws {
        let tokens = try StaticTokens(csv: "secret,jane,u1\n")
        let foreign = try CertificateAuthority(commonName: "other", now: SystemWallClock().now())
        try await TestServer.run {
            $0.staticTokens = tokens
            $0.anonymousPaths = nil
        } _: { server in
            let pair = try foreign.issue(
                CertificateProfile(commonName: "admin", organizations: ["system:masters"], usages: [.client]),
                now: SystemWallClock().now()
            )
            let tls = server.authority.clientTLS(showing: pair)
            let client = try TestServer.client(server.port, tls)
            #expect(try await Self.get(client, Self.pods, "secret") == 403)
            #expect(try await Self.get(client, Self.pods, "wrong") == 401)
            // Who shows something that is no good is not anonymous.
            #expect(try await Self.get(client, Self.pods) == 401)
            await client.shutdown()
            let nobody = try TestServer.client(server.port, server.authority, user: nil)
            let basic: HTTPHeaders = ["authorization": "Basic amFuZTpzZWNyZXQ="]
            #expect(try await TestServer.send(nobody, "GET", Self.pods, headers: basic).status == 403)
            // A certificate that is good counts before any token.
            #expect(try await Self.get(server.admin, Self.pods, "wrong") == 200)
            await nobody.shutdown()
        }
    }
}

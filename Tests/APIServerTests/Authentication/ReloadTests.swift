import APIServer
import Core
import Documents
import Identity
import TestSupport
import Testing
import Transport
import TransportTestSupport

/// Files that are read anew while the server runs.
struct ReloadTests {
    private static func metric(_ server: TestServer, _ name: String, _ status: String) async throws -> String? {
        let text = try await server.send("GET", "/metrics").text
        #expect(text.contains("apiserver_\(name)_config_controller_last_config_info{"))
        let start = "apiserver_\(name)_config_controller_automatic_reloads_total{apiserver_id_hash=\"sha256:"
        let line = text.split(separator: "\n").first {
            $0.hasPrefix(start) && $0.contains("\",status=\"\(status)\"} ")
        }
        return line?.split(separator: " ").last.map(String.init)
    }

    @Test func providersComeAndGo() async throws {
        let one = OpenIDKey(id: "1")
        let two = OpenIDKey(id: "2")
        try await OpenIDProvider.run([one]) { first in
            try await OpenIDProvider.run([two]) { second in
                let text = OpenIDProvider.file(first.entry())
                let issuers = try AuthenticationConfiguration(yaml: text).issuers
                try await ConfigurationText.with(text) { file in
                    try await TestServer.run {
                        $0.openIDIssuers = issuers
                        $0.files.authentication = file.path
                    } _: { server in
                        let jane = try one.token(first.url, [("sub", "jane")])
                        let joe = try two.token(second.url, [("sub", "joe")])
                        #expect(try await server.whoAmI(jane).status == 201)
                        #expect(try await server.whoAmI(joe).status == 401)
                        try file.write(OpenIDProvider.file(first.entry(), second.entry()))
                        try await eventually { try await server.whoAmI(joe).status == 201 }
                        #expect(try await Self.metric(server, "authentication", "success") == "1")
                        #expect(try await Self.metric(server, "authentication", "failure") == nil)

                        // A wrong file leaves all as it was.
                        try file.write(OpenIDProvider.file(second.entry(audiences: [])))
                        try await eventually {
                            try await Self.metric(server, "authentication", "failure") == "1"
                        }
                        #expect(try await server.whoAmI(jane).status == 201)

                        // So does one whose provider cannot be asked.
                        second.setBroken(true)
                        let mappings: JSONValue = ["username": ["claim": "sub", "prefix": "two:"]]
                        try file.write(OpenIDProvider.file(second.entry(mappings: mappings)))
                        try await eventually {
                            try await Self.metric(server, "authentication", "failure") == "2"
                        }
                        #expect(try await server.whoAmI(joe)["status.userInfo.username"] == "joe")

                        try file.write(OpenIDProvider.file(second.entry()))
                        try await eventually { try await server.whoAmI(jane).status == 401 }
                        #expect(try await server.whoAmI(joe).status == 201)
                        #expect(try await Self.metric(server, "authentication", "success") == "2")
                    }
                }
            }
        }
    }

    @Test func certificatesAreRenewed() async throws {
        let now = SystemWallClock().now()
        let (old, new) = try (
            CertificateAuthority(commonName: "old", now: now), CertificateAuthority(commonName: "new", now: now)
        )
        func pair(_ authority: CertificateAuthority) throws -> KeyPair {
            try authority.issue(
                CertificateProfile(commonName: "apiserver", ipAddresses: ["127.0.0.1"], usages: [.server]),
                now: now
            )
        }
        let (first, second) = try (pair(old), pair(new))
        let shown = RenewableCertificate(chainPEM: first.certificatePEM, privateKeyPEM: first.privateKeyPEM)
        try await TestServer.run(authority: old) {
            $0.tls.certificate = shown
        } _: { server in
            func isServed(_ trusted: CertificateAuthority) async throws -> Bool {
                let client = try TestServer.client(server.port, trusted, user: nil)
                let answer = try? await TestServer.send(client, "GET", "/version")
                await client.shutdown()
                return answer?.status == 200
            }
            #expect(try await isServed(old))
            #expect(try await server.send("GET", "/version").status == 200)
            try shown.renew(chainPEM: second.certificatePEM, privateKeyPEM: second.privateKeyPEM)
            #expect(try await isServed(new))
            #expect(try await !isServed(old))
            // Connections that are open stay so.
            #expect(try await server.send("GET", "/version").status == 200)
        }
    }

    /// A proxy that another authority vouches for is believed from then on, and the one before no more.
    @Test func proxiesComeAndGo() async throws {
        let now = SystemWallClock().now()
        let (old, new) = try (
            CertificateAuthority(commonName: "old", now: now), CertificateAuthority(commonName: "new", now: now)
        )
        try await ConfigurationText.with(old.certificatePEM) { file in
            try await TestServer.run(store: MemoryStore()) {
                $0.proxyAuthentication = ProxyAuthentication(caPEM: old.certificatePEM)
                $0.files.proxyAuthority = file.path
                $0.ownObjectsInterval = .milliseconds(100)
            } _: { server in
                func ask(_ authority: CertificateAuthority) async throws -> Int {
                    let pair = try authority.issue(CertificateProfile(commonName: "p", usages: [.client]), now: now)
                    let tls = server.authority.clientTLS(showing: pair)
                    let client = try TestServer.client(server.port, tls)
                    let who: HTTPHeaders = ["x-remote-user": "jane", "x-remote-group": "system:masters"]
                    let answer = try await TestServer.send(client, "GET", "/api/v1/pods", headers: who)
                    await client.shutdown()
                    return answer.status
                }
                #expect(try await ask(old) == 200)
                #expect(try await ask(new) == 401)
                try file.write(new.certificatePEM)
                try await eventually { try await ask(new) == 200 }
                #expect(try await ask(old) == 401)
                let map = "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication"
                // Deleted, it comes back as things are by now.
                for _ in 0..<2 {
                    try await eventually {
                        let data = try await server.send("GET", map)["data"]
                        return data?["requestheader-client-ca-file"] == .string(new.certificatePEM)
                    }
                    #expect(try await server.send("DELETE", map).status == 200)
                }
            }
        }
    }

    private static func authorizers(_ more: String) -> String {
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: AuthorizationConfiguration
        authorizers:
        \(more)
        """
    }

    @Test func authorizersComeAndGo() async throws {
        let authority = try CertificateAuthority(commonName: "hooks", now: SystemWallClock().now())
        try await WebhookServer.run(authority) { _, body in
            let isAllowed = body["spec"]?["user"] == "jane"
            return [
                "apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview",
                "status": ["allowed": .bool(isAllowed)],
            ]
        } _: { url in
            let kubeconfig = try Kubeconfig(
                clusterName: "hook",
                cluster: Kubeconfig.Cluster(server: url, caPEM: authority.certificatePEM),
                userName: "server",
                user: Kubeconfig.User(token: "t")
            ).yaml()
            let roles = "- {type: RBAC, name: rbac}"
            try await ConfigurationText.with(kubeconfig) { hook in
                try await ConfigurationText.with(Self.authorizers(roles)) { file in
                    try await TestServer.run {
                        $0.authorizationModes = ["RBAC"]
                        $0.files.authorization = file.path
                    } _: { server in
                        let jane = try TestServer.client(server.port, server.authority, user: "jane")
                        let pods = "/api/v1/pods"
                        #expect(try await TestServer.send(jane, "GET", pods).status == 403)
                        #expect(try await Self.metric(server, "authorization", "success") == "1")
                        let webhook = """
                            \(roles)
                            - type: Webhook
                              name: hook
                              webhook: {timeout: 3s, subjectAccessReviewVersion: v1, failurePolicy: Deny,
                                matchConditionSubjectAccessReviewVersion: v1,
                                connectionInfo: {type: KubeConfigFile, kubeConfigFile: \(hook.path)}}
                            """
                        try file.write(Self.authorizers(webhook))
                        try await eventually { try await TestServer.send(jane, "GET", pods).status == 200 }
                        // What is wrong, and what would take away an authorizer that is no webhook, changes nothing.
                        try file.write(Self.authorizers("- {type: ABC, name: abc}"))
                        try await eventually { try await Self.metric(server, "authorization", "failure") == "1" }
                        try file.write(Self.authorizers("- {type: AlwaysAllow, name: alwaysallow}"))
                        try await eventually { try await Self.metric(server, "authorization", "failure") == "2" }
                        #expect(try await TestServer.send(jane, "GET", pods).status == 200)
                        try file.write(Self.authorizers(roles))
                        try await eventually { try await TestServer.send(jane, "GET", pods).status == 403 }
                        #expect(try await Self.metric(server, "authorization", "success") == "3")
                        await jane.shutdown()
                    }
                }
            }
        }
    }
}

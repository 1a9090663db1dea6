import Core
import Crypto
import Documents
import Identity
import KubernetesAPI
import SwiftASN1
import Testing
import Transport
import TransportTestSupport
import X509

@testable import APIServer

/// Who a request is taken to come from, beyond the name in its credentials.
struct ImpersonationTests {
    /// Allows the questions that are listed as `verb resource name`.
    private struct Grants: Authorizer {
        let lines: [String]

        func decide(_ request: AuthorizationRequest) -> AuthorizationDecision {
            self.lines.contains("\(request.verb) \(request.fullResource) \(request.name)") ? .allowed() : .noOpinion
        }
    }

    /// The groups with which an agent on the node `a` gets a pod; nil if it is refused.
    private static func groups(as name: String, in group: String? = nil, given grants: [String], method: String = "GET")
        async -> [String]?
    {
        var request = ServerRequest(
            method: method,
            target: "/api/v1/namespaces/n/pods/p",
            time: SystemWallClock().now()
        )
        request.headers.set("impersonate-user", name)
        if let group { request.headers.set("impersonate-group", group) }
        request.user = User(name: "system:serviceaccount:n:agent", groups: [])
        request.user.extra["authentication.kubernetes.io/node-name"] = ["a"]
        let impersonation = Impersonation(
            authorizer: Grants(lines: grants),
            features: FeatureGates(),
            metrics: MetricRegistry()
        )
        return try? await impersonation.user(of: request).groups
    }

    @Test(arguments: [
        ("user-info", "ann", "users ann", "system:authenticated"),
        ("serviceaccount", "system:serviceaccount:n:s", "serviceaccounts s", "system:serviceaccounts"),
        ("arbitrary-node", "system:node:b", "nodes b", "system:nodes"),
        ("associated-node", "system:node:a", "nodes *", "system:nodes"),
    ])
    func identityAndActionAreBothNeeded(mode: String, name: String, identity: String, group: String) async {
        let grants = ["impersonate:\(mode) \(identity)", "impersonate-on:\(mode):get pods p"]
        #expect(await Self.groups(as: name, given: grants)?.first == group)
        #expect(await Self.groups(as: name, given: grants, method: "DELETE") == nil)
        #expect(await Self.groups(as: name + "x", given: grants) == nil)
        #expect(await Self.groups(as: name, in: "dev", given: grants) == nil)
        for grant in grants { #expect(await Self.groups(as: name, given: [grant]) == nil) }
    }

    @Test func onlyTheUnconstrainedVerbGivesTheMastersGroup() async {
        for (verb, isAllowed) in [("impersonate:user-info", false), ("impersonate", true)] {
            let grants = ["\(verb) users ann", "\(verb) groups system:masters", "impersonate-on:user-info:get pods p"]
            let groups = await Self.groups(as: "ann", in: "system:masters", given: grants)
            #expect((groups != nil) == isAllowed)
        }
    }

    @Test func ordinaryClientsCannotPassForTheProxy() throws {
        let pem = try CertificateAuthority(commonName: "both", now: SystemWallClock().now()).certificatePEM
        var proxy = ProxyAuthentication(caPEM: pem)
        #expect(throws: ConfigurationError.self) { try ProxyAuthenticator(proxy, clientAuthoritiesPEM: pem) }
        proxy.allowedNames = ["proxy"]
        _ = try ProxyAuthenticator(proxy, clientAuthoritiesPEM: pem)
    }

    @Test func aCertificateMayNameOneUID() async throws {
        try await TestServer.run { server in
            for (uids, status) in [(["u1"], 201), (["u1", "u2"], 401), ([""], 401)] {
                let key = Certificate.PrivateKey(P256.Signing.PrivateKey())
                var subject = [
                    RelativeDistinguishedName.Attribute(type: .RDNAttributeType.commonName, utf8String: "ann")
                ]
                subject += uids.map { .init(type: [1, 3, 6, 1, 4, 1, 57683, 2], utf8String: $0) }
                let request = try CertificateSigningRequest(
                    version: .v1,
                    subject: try DistinguishedName(subject),
                    privateKey: key,
                    attributes: .init(),
                    signatureAlgorithm: .ecdsaWithSHA256
                )
                var tls = try server.authority.clientTLS(nil)
                tls.privateKeyPEM = try key.serializeAsPEM().pemString
                tls.certificateChainPEM = try server.authority.sign(
                    try CertificateRequest(pem: try request.serializeAsPEM().pemString),
                    usages: [.client],
                    now: SystemWallClock().now(),
                    validity: .seconds(600)
                )
                let client = try TestServer.client(server.port, tls)
                let path = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
                let me = try await TestServer.send(client, "POST", path, Array("{}".utf8))
                #expect(me.status == status)
                #expect(status == 401 || me["status.userInfo.uid"] == "u1")
                await client.shutdown()
            }
        }
    }
}

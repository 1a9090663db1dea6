import APIServer
import Core
import Documents
import Identity
import Synchronization
import TestSupport
import Testing
import Transport

/// What selectors are to those who decide on requests.
struct AuthorizationSelectorTests {
    private static let maps = "/api/v1/namespaces/default/configmaps"
    private static let access = "/apis/rbac.authorization.k8s.io/v1/namespaces/default"

    /// Who may read one object may list it alone. Nothing else becomes that object by a selector.
    @Test func aSelectorNamesAnObjectToReadersOnly() async throws {
        try await TestServer.run { server in
            for name in ["x", "y"] {
                #expect(try await server.send("POST", Self.maps, #"{"metadata":{"name":"\#(name)"}}"#).status == 201)
            }
            let role = """
                {"metadata":{"name":"x"},"rules":[{"apiGroups":[""],"resources":["configmaps"],
                "resourceNames":["x"],"verbs":["*"]}]}
                """
            let binding = """
                {"metadata":{"name":"x"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"x"},
                "subjects":[{"kind":"User","apiGroup":"rbac.authorization.k8s.io","name":"jane"}]}
                """
            #expect(try await server.send("POST", Self.access + "/roles", role).status == 201)
            #expect(try await server.send("POST", Self.access + "/rolebindings", binding).status == 201)
            let jane = try TestServer.client(server.port, server.authority, user: "jane")
            let only = Self.maps + "?fieldSelector=metadata.name%3Dx"
            try await eventually { try await TestServer.send(jane, "GET", only).status == 200 }
            #expect(try await TestServer.send(jane, "GET", Self.maps).status == 403)
            let body = Array(#"{"metadata":{"name":"z"}}"#.utf8)
            #expect(try await TestServer.send(jane, "POST", only, body).status == 403)
            #expect(try await TestServer.send(jane, "DELETE", only).status == 403)
            let watch = "/api/v1/watch/namespaces/default/configmaps?fieldSelector=metadata.name%3Dx"
            #expect(try await TestServer.send(jane, "GET", watch).status == 403)
            await jane.shutdown()
        }
    }

    @Test func webhooksAndTheirConditionsSeeSelectors() async throws {
        let authority = try CertificateAuthority(commonName: "hooks", now: SystemWallClock().now())
        let asked = Mutex<[JSONValue]>([])
        try await WebhookServer.run(authority) { _, body in
            asked.withLock { $0.append(body["spec"]?["resourceAttributes"] ?? .null) }
            return [
                "apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "status": ["allowed": true],
            ]
        } _: { url in
            let cluster = Kubeconfig.Cluster(server: url, caPEM: authority.certificatePEM)
            var webhook = AuthorizationWebhook(
                kubeconfig: try Kubeconfig(
                    clusterName: "hook",
                    cluster: cluster,
                    userName: "server",
                    user: Kubeconfig.User(token: "t")
                ).yaml()
            )
            webhook.conditions = [
                "request.resourceAttributes.fieldSelector.requirements.exists(r, r.key == 'spec.nodeName')"
            ]
            let hook = webhook
            try await TestServer.run {
                $0.authorizationModes = ["Webhook"]
                $0.authorizationWebhooks = [hook]
            } _: { server in
                let jane = try TestServer.client(server.port, server.authority, user: "jane")
                let fields = "fieldSelector=spec.nodeName%3Dn,status.phase!%3DFailed"
                let labels = "labelSelector=tier+in+(b,a),!canary,app%3Dweb"
                let path = "/api/v1/pods?\(fields)&\(labels)"
                #expect(try await TestServer.send(jane, "GET", path).status == 200)
                #expect(try await TestServer.send(jane, "GET", "/api/v1/pods").status == 403, "the condition fails")
                let expected: JSONValue = [
                    "requirements": [
                        ["key": "spec.nodeName", "operator": "In", "values": ["n"]],
                        ["key": "status.phase", "operator": "NotIn", "values": ["Failed"]],
                    ]
                ]
                let seen = asked.withLock { $0 }
                #expect(seen.count == 1)
                #expect(seen.first?["fieldSelector"] == expected)
                #expect(
                    seen.first?["labelSelector"] == [
                        "requirements": [
                            ["key": "app", "operator": "In", "values": ["web"]],
                            ["key": "canary", "operator": "DoesNotExist"],
                            ["key": "tier", "operator": "In", "values": ["a", "b"]],
                        ]
                    ]
                )
                // A review passes on what it is asked.
                let review = #"""
                    {"spec":{"user":"joe","resourceAttributes":{"verb":"list","resource":"pods",
                    "fieldSelector":{"rawSelector":"spec.nodeName=m"},
                    "labelSelector":{"requirements":[{"key":"a","operator":"Exists"}]}}}}
                    """#
                let reviews = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
                #expect(try await server.send("POST", reviews, review)["status.allowed"] == true)
                let last = asked.withLock { $0.last }
                #expect(last?["fieldSelector"]?["requirements"]?.array?.first?["values"] == ["m"])
                #expect(last?["labelSelector"]?["requirements"]?.array?.first?["key"] == "a")
                let empty = review.replacing(#""rawSelector":"spec.nodeName=m""#, with: "")
                #expect(
                    try await server.send("POST", reviews, empty)["message"]?.string?.hasSuffix(
                        "spec.resourceAttributes.fieldSelector.requirements: Required value: when "
                            + "spec.resourceAttributes.fieldSelector is specified, requirements or rawSelector "
                            + "is required"
                    ) == true
                )
                await jane.shutdown()
            }
        }
    }
}

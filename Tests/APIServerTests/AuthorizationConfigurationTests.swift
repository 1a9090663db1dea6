import APIServer
import Core
import Documents
import Identity
import Synchronization
import TestSupport
import Testing
import Transport

/// Who decides on requests, as a file says it.
struct AuthorizationConfigurationTests {
    private static func file(_ policy: String, condition: String = "request.resourceAttributes.namespace == 'guarded'")
        -> String
    {
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: AuthorizationConfiguration
        authorizers:
        - type: Webhook
          name: guard
          webhook:
            timeout: 3s
            subjectAccessReviewVersion: v1
            matchConditionSubjectAccessReviewVersion: v1
            failurePolicy: \(policy)
            connectionInfo: {type: KubeConfigFile, kubeConfigFile: /guard}
            matchConditions:
            - expression: has(request.resourceAttributes)
            - expression: \(condition)
        - {type: RBAC, name: rbac}
        """
    }

    @Test(arguments: [("Deny", 403), ("NoOpinion", 200)])
    func webhooksAreAskedWhereTheirConditionsHold(policy: String, expected: Int) async throws {
        let authority = try CertificateAuthority(commonName: "hooks", now: SystemWallClock().now())
        let asked = Mutex<[JSONValue?]>([])
        try await WebhookServer.run(authority) { _, body in
            asked.withLock { $0.append(body["spec"]?["resourceAttributes"]?["namespace"]) }
            // No answer at all: it is the policy that decides.
            return nil
        } _: { url in
            let kubeconfig = try Kubeconfig(
                clusterName: "hook",
                cluster: Kubeconfig.Cluster(server: url, caPEM: authority.certificatePEM),
                userName: "server",
                user: Kubeconfig.User(token: "t")
            ).yaml()
            let file = try AuthorizationConfiguration(yaml: Self.file(policy)) { path in
                #expect(path == "/guard")
                return kubeconfig
            }
            #expect(file.modes == ["Webhook", "RBAC"])
            try await TestServer.run {
                $0.authorizationModes = file.modes
                $0.authorizationWebhooks = file.webhooks
            } _: { server in
                try await server.make(
                    "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                    """
                    {"metadata":{"name":"v"},"subjects":[{"kind":"User","name":"jane",
                     "apiGroup":"rbac.authorization.k8s.io"}],
                     "roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole","name":"view"}}
                    """
                )
                let jane = try TestServer.client(server.port, server.authority, user: "jane")
                try await eventually {
                    try await TestServer.send(jane, "GET", "/api/v1/namespaces/open/pods").status == 200
                }
                #expect(asked.withLock { $0 }.isEmpty)
                let guarded = try await TestServer.send(jane, "GET", "/api/v1/namespaces/guarded/pods")
                #expect(guarded.status == expected, "\(guarded.text)")
                #expect(asked.withLock { $0 } == ["guarded"])
                await jane.shutdown()
            }
        }
    }

    @Test func whatIsWrongIsNamed() throws {
        for (yaml, expected) in [
            (Self.file("Maybe"), #"authorizers[0].webhook.failurePolicy: Unsupported value: "Maybe": "#),
            (
                Self.file("Deny", condition: "request."),
                "authorizers[0].webhook.matchConditions[1].expression: Invalid "
            ),
            (
                Self.file("Deny").replacing("{type: RBAC, name: rbac}", with: "{type: RBAC, name: guard}"),
                #"authorizers[1].name: Duplicate value: "guard""#
            ),
            (
                Self.file("Deny").replacing("type: RBAC", with: "type: ABC"),
                #"authorizers[1].type: Unsupported value: "#
            ),
            ("kind: Pod\n", "the file is not of kind AuthorizationConfiguration in "),
        ] {
            let error = #expect(throws: ConfigurationError.self) {
                try AuthorizationConfiguration(yaml: yaml) { _ in "" }
            }
            #expect(error?.description.hasPrefix(expected) == true, "\(error?.description ?? "")")
        }
    }
}

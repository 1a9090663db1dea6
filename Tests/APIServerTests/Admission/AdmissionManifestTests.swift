import APIServer
import Core
import Documents
import Foundation
import Identity
import KubernetesAPI
import TestSupport
import Testing
import Transport

/// Webhooks and policies from the files of a `staticManifestsDir`.
struct AdmissionManifestTests {
    private static let group = "/apis/admissionregistration.k8s.io/v1/"
    private static let maps = "/api/v1/namespaces/default/configmaps"

    /// A policy and its binding that deny the creation of any object with the name `denied`.
    private static func policy(denying denied: String, name: String = "p.static.k8s.io") -> String {
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: \(name)}
        spec:
          matchConstraints:
            resourceRules: [{operations: [CREATE], apiGroups: ["*"], apiVersions: ["*"], resources: ["*"]}]
          validations: [{expression: "object.metadata.name != '\(denied)'"}]
        ---
        apiVersion: v1
        kind: List
        items:
        - apiVersion: admissionregistration.k8s.io/v1
          kind: ValidatingAdmissionPolicyBinding
          metadata: {name: b.static.k8s.io}
          spec: {policyName: p.static.k8s.io, validationActions: [Deny]}
        """
    }

    /// Makes a configuration from `WebhookServer` into a manifest.
    private static func webhooks(_ configuration: String, kind: String) -> String {
        let head = #"{"apiVersion":"admissionregistration.k8s.io/v1","kind":"\#(kind)","#
        return head + configuration.replacing(#""name":"h""#, with: #""name":"h.static.k8s.io""#).dropFirst()
    }

    /// Runs `body` with a configuration whose directory has one manifest, and with a function that replaces that.
    private static func with(
        _ plugin: String,
        manifest: String,
        _ body: (AdmissionConfiguration, _ write: (String) throws -> Void) async throws -> Void
    ) async throws {
        let directory = FileManager.default.temporaryDirectory.path + "/manifests-\(UUID().uuidString)"
        try FileManager.default.createDirectory(atPath: directory + "/folder.yaml", withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: directory) }
        func write(_ text: String) throws {
            try text.write(toFile: directory + "/a.yaml", atomically: true, encoding: .utf8)
        }
        try write(manifest)
        try "not: [yaml".write(toFile: directory + "/a.yaml~", atomically: true, encoding: .utf8)
        let kind = plugin.hasSuffix("Webhook") ? "WebhookAdmissionConfiguration" : plugin + "Configuration"
        let yaml = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AdmissionConfiguration
            plugins:
            - name: \(plugin)
              configuration: {apiVersion: apiserver.config.k8s.io/v1, kind: \(kind), staticManifestsDir: \(directory)/}
            """
        try await body(try AdmissionConfiguration(yaml: yaml) { _ in "" }, write)
    }

    private static func create(_ name: String, at path: String = Self.maps, _ server: TestServer) async throws
        -> TestResponse
    {
        try await server.send("POST", path + "?dryRun=All", #"{"metadata":{"name":"\#(name)"}}"#)
    }

    @Test func policiesApplyFromTheFirstRequestAndFollowTheirFiles() async throws {
        try await Self.with("ValidatingAdmissionPolicy", manifest: Self.policy(denying: "one")) { admission, write in
            try await TestServer.run {
                $0.admission = admission
            } _: { server in
                let denial = try await Self.create("one", server)
                #expect(denial.status == 422 && denial.text.contains("'p.static.k8s.io'"), "\(denial.text)")
                let hooks = Self.group + "validatingwebhookconfigurations"
                #expect(try await Self.create("one", at: hooks, server).text.contains("'p.static.k8s.io'"))
                #expect(try await Self.create("two", at: hooks, server).status == 201)

                try write(Self.policy(denying: "two"))
                try await eventually { try await Self.create("two", server).status == 422 }
                #expect(try await Self.create("one", server).status == 201)

                try write(Self.policy(denying: "three", name: "other.static.k8s.io"))
                try await eventually {
                    let failures = #"plugin="ValidatingAdmissionPolicy",status="failure"} 1"#
                    return try await server.send("GET", "/metrics").text.contains(failures)
                }
                #expect(try await Self.create("two", server).status == 422)
                let hash = HashName.sha256(Self.policy(denying: "two") + "\0")
                #expect(try await server.send("GET", "/metrics").text.contains(#"hash="sha256:\#(hash)""#))
            }
        }
    }

    /// The bootstrap creates namespaces, too.
    @Test(arguments: ["Mutating", "Validating"])
    func aWebhookThatIsDownBlocksClientsButNotTheStart(_ sort: String) async throws {
        let authority = try CertificateAuthority(commonName: "hooks", now: SystemWallClock().now())
        let configuration = WebhookServer.configuration("https://127.0.0.1:1/", authority, resources: #""namespaces""#)
        let manifest = Self.webhooks(configuration, kind: sort + "WebhookConfiguration")
        try await Self.with(sort + "AdmissionWebhook", manifest: manifest) { admission, _ in
            try await TestServer.run(store: MemoryStore()) {
                $0.admission = admission
            } _: { server in
                let answer = try await Self.create("n", at: "/api/v1/namespaces", server)
                #expect(answer.status == 500 && answer.text.contains("failed calling webhook"), "\(answer.text)")
                #expect(try await server.send("GET", "/api/v1/namespaces/default").status == 200)
            }
        }
    }

    @Test func whatIsWrongWithAManifestIsNamed() async throws {
        let good = Self.policy(denying: "x")
        let byService = """
            {"metadata":{"name":"h"},"webhooks":[{"name":"a.example.com","sideEffects":"None",
            "admissionReviewVersions":["v1"],"clientConfig":{"service":{"namespace":"n","name":"s"}}}]}
            """
        let hooks = Self.webhooks(byService, kind: "ValidatingWebhookConfiguration")
        for (plugin, manifest, expected) in [
            ("Policy", Self.policy(denying: "x", name: "p"), #""p" must have a name ending with ".static.k8s.io""#),
            ("Policy", Self.policy(denying: "x", name: "q.static.k8s.io"), "does not exist in the manifest directory"),
            ("Policy", good + "\n---\n" + good, #"duplicate name "p.static.k8s.io""#),
            ("Policy", good.replacing("validations:", with: "checks:"), #"unknown field "spec.checks""#),
            ("Policy", good.replacing("!=", with: "!!"), "spec.validations[0].expression: Invalid value"),
            (
                "Policy",
                good.replacing("  validations:", with: "  paramKind: {apiVersion: v1, kind: Pod}\n  validations:"),
                "spec.paramKind is not supported for static manifests"
            ),
            ("Policy", hooks, "a.yaml: unsupported resource type ValidatingWebhookConfiguration"),
            ("Webhook", hooks, "clientConfig.service is not supported for static manifests"),
        ] {
            try await Self.with("ValidatingAdmission" + plugin, manifest: manifest) { admission, _ in
                let error = #expect(throws: ConfigurationError.self) {
                    try admission.checkManifests(features: FeatureGates())
                }
                #expect(error?.description.contains(expected) == true, "\(error?.description ?? "")")
            }
        }
    }

    @Test func theAPIReservesTheirNamesAndWarnsOfRulesForReviews() async throws {
        try await TestServer.run { server in
            let path = Self.group + "mutatingwebhookconfigurations"
            let reserved = try await Self.create("a.static.k8s.io", at: path, server)
            #expect(reserved.status == 422 && reserved["details.causes.0.field"] == "metadata.name")
            #expect(try await Self.create("a.static.k8s.io", server).status == 201)
            let body = WebhookServer.configuration(
                "https://127.0.0.1:1/",
                server.authority,
                resources: #""tokenreviews""#
            )
            .replacing(#""apiGroups":[""]"#, with: #""apiGroups":["authentication.k8s.io"]"#)
            let warning =
                #"299 - "webhooks[0].rules[0]: tokenreviews.authentication.k8s.io is excluded from admission "#
                + #"webhooks; this rule will have no effect""#
            #expect(try await server.send("POST", path, body).headers.all("warning") == [warning])
        }
    }
}

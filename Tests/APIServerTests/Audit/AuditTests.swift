import APIServer
import Documents
import Foundation
import TestSupport
import Testing
import Transport

/// What is written down of requests.
struct AuditTests {
    private static let policy = """
        apiVersion: audit.k8s.io/v1
        kind: Policy
        omitStages: [RequestReceived]
        omitManagedFields: true
        rules:
        - level: None
          nonResourceURLs: ["/healthz*", "/metrics"]
        - level: None
          users: ["quiet"]
        - level: RequestResponse
          verbs: [create]
          resources:
          - group: "*"
            resources: [configmaps]
        - level: Request
          namespaces: [default]
          resources:
          - group: ""
            resources: ["pods/*"]
        - level: Metadata
          omitStages: []
        """

    private func run(
        policy: String = AuditTests.policy,
        _ body: (TestServer) async throws -> Void
    ) async throws -> [JSONValue] {
        try await self.run({ APIServer.AuditConfiguration(policy: policy, path: $0) }, body)
    }

    private func run(
        _ configure: (_ path: String) -> APIServer.AuditConfiguration,
        _ body: (TestServer) async throws -> Void
    ) async throws -> [JSONValue] {
        try await self.log(configure, body).split(separator: UInt8(ascii: "\n")).map { try JSONParser.parse(Array($0)) }
            // An event is written after its response, and so may come after that of the client's next request.
            .sorted { $0["requestReceivedTimestamp"]?.string ?? "" < $1["requestReceivedTimestamp"]?.string ?? "" }
    }

    private func log(
        _ configure: (_ path: String) -> APIServer.AuditConfiguration,
        _ body: (TestServer) async throws -> Void
    ) async throws -> Data {
        // A directory, for a large log is rotated into a second file.
        let directory = FileManager.default.temporaryDirectory.appending(path: "audit-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: directory) }
        let path = directory.appending(path: "audit.log").path
        try await TestServer.run { configuration in
            configuration.audit = configure(path)
        } _: { server in
            try await body(server)
        }
        return FileManager.default.contents(atPath: path) ?? Data()
    }

    @Test(.long) func requestsThatAreOverAreForgotten() async throws {
        let value = String(repeating: "v", count: 900_000)
        let object = #"{"metadata":{"generateName":"a"},"data":{"k":"\#(value)"}}"#
        _ = try await self.log({ APIServer.AuditConfiguration(policy: Self.policy, path: $0) }) { server in
            let path = "/api/v1/namespaces/default/configmaps?dryRun=All"
            for _ in 0..<5 { _ = try await server.send("POST", path, object) }
            let before = try ResidentMemory.bytes()
            for _ in 0..<60 { _ = try await server.send("POST", path, object) }
            let growth = try ResidentMemory.bytes() - before
            #expect(growth < 25_000_000)
        }
    }

    @Test func theFirstFiftyFailedValidationsAreListed() async throws {
        let group = "/apis/admissionregistration.k8s.io/v1/"
        let validations = Array(repeating: #"{"expression":"false"}"#, count: 30).joined(separator: ",")
        let policy = """
            {"metadata":{"name":"p"},"spec":{"validations":[\(validations)],"matchConstraints":{"resourceRules":
            [{"operations":["CREATE"],"apiGroups":[""],"apiVersions":["v1"],"resources":["secrets"]}]}}}
            """
        let events = try await self.run { server in
            try await server.make(group + "validatingadmissionpolicies", policy)
            for name in ["a", "b"] {
                let spec = #"{"policyName":"p","validationActions":["Warn","Audit"]}"#
                let binding = #"{"metadata":{"name":"\#(name)"},"spec":\#(spec)}"#
                try await server.make(group + "validatingadmissionpolicybindings", binding)
            }
            let secrets = "/api/v1/namespaces/default/secrets?dryRun=All"
            try await eventually {
                let answer = try await server.send("POST", secrets, #"{"metadata":{"name":"s"}}"#)
                return answer.headers.all("warning").contains { $0.contains("binding 'b'") }
            }
        }
        let key = "validation.policy.admission.k8s.io/validation_failure"
        let texts = events.compactMap { $0["annotations"]?[key]?.string }
        let text = try #require(texts.last)
        let failures = try JSONParser.parse(Array(text.utf8)).array ?? []
        #expect(failures.count == 50)
        #expect(failures.last?["binding"] == "b" && failures.last?["expressionIndex"] == 19)
    }

    @Test func eventsAreAsKubernetesWritesThem() async throws {
        let id = "11111111-2222-3333-4444-555555555555"
        let events = try await self.run { server in
            let made = try await server.send(
                "POST",
                "/api/v1/namespaces/default/configmaps",
                #"{"metadata":{"name":"a"},"data":{"k":"v"}}"#,
                headers: ["audit-id": id, "user-agent": "test"]
            )
            #expect(made.headers.first("audit-id") == id)
            _ = try await server.send("GET", "/api/v1/namespaces/default/configmaps/none")
            _ = try await server.send("GET", "/healthz")
        }
        let event = try #require(events.first { $0["auditID"]?.string == id })
        #expect(
            event.object?.keys == [
                "kind", "apiVersion", "level", "auditID", "stage", "requestURI", "verb", "user", "sourceIPs",
                "userAgent", "objectRef", "responseStatus", "requestObject", "responseObject",
                "requestReceivedTimestamp", "stageTimestamp", "annotations",
            ]
        )
        #expect(event["level"] == "RequestResponse")
        #expect(event["stage"] == "ResponseComplete")
        #expect(event["verb"] == "create")
        #expect(event["requestURI"] == "/api/v1/namespaces/default/configmaps")
        #expect(event["user"]?["username"] == "admin")
        #expect(event["user"]?["groups"] == ["system:masters", "system:authenticated"])
        #expect(event["user"]?["extra"]?.object?.keys == ["authentication.kubernetes.io/credential-id"])
        #expect(event["sourceIPs"] == ["127.0.0.1"])
        #expect(
            event["objectRef"]
                == ["resource": "configmaps", "namespace": "default", "name": "a", "apiVersion": "v1"]
        )
        #expect(event["responseStatus"] == ["metadata": [:], "code": 201])
        #expect(event["requestObject"]?["data"] == ["k": "v"])
        #expect(event["responseObject"]?["metadata"]?["uid"] != nil)
        #expect(event["responseObject"]?["metadata"]?["managedFields"] == nil)
        #expect(event["annotations"]?["authorization.k8s.io/decision"] == "allow")
        let missing = try #require(events.first { $0["verb"] == "get" })
        #expect(missing["level"] == "Metadata")
        #expect(missing["requestObject"] == nil)
        #expect(missing["responseStatus"]?["reason"] == "NotFound")
        #expect(missing["responseStatus"]?["code"] == 404)
        #expect(!events.contains { $0["requestURI"] == "/healthz" })
    }

    @Test func strangersAndStandInsAreNamed() async throws {
        let events = try await self.run { server in
            let nobody = try TestServer.client(server.port, server.authority, user: nil)
            _ = try await TestServer.send(nobody, "GET", "/api/v1/nodes")
            let quiet = try TestServer.client(server.port, server.authority, user: "quiet")
            _ = try await TestServer.send(quiet, "GET", "/api/v1/services")
            _ = try await server.send("GET", "/api/v1/secrets", headers: ["impersonate-user": "joe"])
            await nobody.shutdown()
            await quiet.shutdown()
        }
        let stranger = try #require(events.first { $0["requestURI"] == "/api/v1/nodes" })
        #expect(stranger["responseStatus"]?["code"] == 401)
        #expect(stranger["stage"] == "ResponseStarted")
        let standIn = try #require(events.first { $0["requestURI"] == "/api/v1/secrets" })
        #expect(standIn["user"]?["username"] == "admin")
        #expect(standIn["impersonatedUser"]?["username"] == "joe")
        #expect(standIn["authenticationMetadata"]?["impersonationConstraint"] == "impersonate:user-info")
        #expect(standIn["annotations"]?["authorization.k8s.io/decision"] == "forbid")
        #expect(!events.contains { $0["requestURI"] == "/api/v1/services" })
    }

    @Test func watchesHaveThreeStages() async throws {
        let policy = "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: Metadata\n"
        let events = try await self.run(policy: policy) { server in
            let path = "/api/v1/namespaces/default/configmaps?watch=true&timeoutSeconds=1"
            let watch = try await server.send("GET", path)
            #expect(watch.status == 200)
        }
        let stages = events.filter { $0["verb"] == "watch" }.compactMap { $0["stage"]?.string }
        #expect(stages == ["RequestReceived", "ResponseStarted", "ResponseComplete"])
    }

    /// What `martlet up` writes down.
    @Test func clustersLogWhatUsersDoAndNoSecrets() async throws {
        let maps = "/api/v1/namespaces/default/configmaps"
        let events = try await self.run({ .cluster(path: $0) }) { server in
            let secret = #"{"metadata":{"name":"s"},"stringData":{"password":"hunter2"}}"#
            let made = try await server.send("POST", "/api/v1/namespaces/default/secrets", secret)
            #expect(made.status == 201)
            _ = try await server.send("GET", maps)
            _ = try await server.send("GET", "/readyz?verbose=1")
            for (user, groups) in [
                ("system:kube-scheduler", []), ("system:kube-controller-manager", []),
                ("system:node:n", ["system:nodes"]),
            ] {
                let client = try TestServer.client(server.port, server.authority, user: user, groups: groups)
                _ = try await TestServer.send(client, "GET", maps)
                _ = try await TestServer.send(client, "GET", "/api/v1/namespaces/default/secrets/s")
                _ = try await TestServer.send(client, "DELETE", maps + "/none")
                let lease = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
                _ = try await TestServer.send(client, "POST", lease, Array(#"{"metadata":{"name":"n"}}"#.utf8))
                await client.shutdown()
            }
        }
        func shown(_ event: JSONValue) -> String {
            let words = [event["user"]?["username"], event["verb"], event["objectRef"]?["resource"]]
            return words.map { $0?.string ?? "" }.joined(separator: " ")
        }
        #expect(
            events.map(shown) == ["admin create secrets", "admin list configmaps"]
                + ["system:kube-scheduler", "system:kube-controller-manager", "system:node:n"].flatMap {
                    ["\($0) get secrets", "\($0) delete configmaps"]
                }
        )
        #expect(events.allSatisfy { $0["level"] == "Metadata" && !$0.text.contains("hunter2") })
    }

    @Test(arguments: [
        "", "kind: Policy", "apiVersion: audit.k8s.io/v1\nkind: Policy\n",
        "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Much}]\n",
        "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None, odd: 1}]\n",
        "apiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [Never]\nrules: [{level: None}]\n",
        "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None, namespaces: [a], nonResourceURLs: [x]}]\n",
    ])
    func brokenPoliciesAreRefused(_ policy: String) async {
        await #expect(throws: (any Error).self) { _ = try await self.run(policy: policy) { _ in } }
    }
}

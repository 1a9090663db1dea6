import APIServer
import Core
import Documents
import Identity
import TestSupport
import Testing
import Transport

/// Admission of what is asked of objects: scales, bindings, evictions, tokens.
struct PartAdmissionTests {
    private static let core = "/api/v1/namespaces/default/"
    private static let pods = Self.core + "pods"

    private static func pod(_ name: String, _ more: String = "") -> String {
        """
        {"metadata":{"name":"\(name)","labels":{"app":"a"}},"spec":{"containers":[{"name":"c","image":"i"}]\(more)}}
        """
    }

    private static func eviction(_ name: String) -> String {
        #"{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"\#(name)"}}"#
    }

    private static func kind(_ group: String, _ version: String, _ kind: String) -> JSONValue {
        ["group": .string(group), "version": .string(version), "kind": .string(kind)]
    }

    @Test func hooksSeeWhatIsAsked() async throws {
        let key = try await ServiceAccountKey()
        try await AskedHooks.run { hooks in
            try await TestServer.run {
                $0.serviceAccountKey = key
            } _: { server in
                try await server.make(Self.core + "serviceaccounts", #"{"metadata":{"name":"default"}}"#)
                for name in ["bound", "other", "evicted"] { try await server.make(Self.pods, Self.pod(name)) }
                try await server.make(Self.core + "serviceaccounts", #"{"metadata":{"name":"bot"}}"#)
                let resources = #""bindings","pods","pods/binding","pods/eviction","serviceaccounts/token""#
                let entry = hooks.entry("/all", resources: resources)
                try await server.install("validatingwebhookconfigurations", "h", [entry])
                try await server.wait(for: hooks) {
                    _ = try await server.send("POST", Self.pods + "?dryRun=All", Self.pod("probe"))
                }
                func ask(_ path: String, _ body: String) async throws -> JSONValue {
                    let answer = try await server.send("POST", Self.core + path, body)
                    #expect(answer.status == 201, "\(answer.text)")
                    // Nothing but what was asked for is admitted: not the write that it comes to.
                    let asked = hooks.take()
                    #expect(asked.count == 1)
                    return asked.first?.request ?? .null
                }
                let binding = try await ask(
                    "pods/bound/binding",
                    #"{"metadata":{"name":"bound"},"target":{"kind":"Node","name":"n"}}"#
                )
                #expect(binding["kind"] == Self.kind("", "v1", "Binding"))
                #expect(binding["subResource"] == "binding")
                #expect(binding["name"] == "bound")
                #expect(binding["object"]?["target"]?["name"] == "n")
                let direct = try await ask("bindings", #"{"metadata":{"name":"other"},"target":{"name":"n"}}"#)
                #expect(direct["resource"] == ["group": "", "version": "v1", "resource": "bindings"])
                #expect(direct["name"] == "other")
                #expect(direct["object"]?["metadata"]?["namespace"] == "default")
                let eviction = try await ask("pods/evicted/eviction", Self.eviction("evicted"))
                #expect(eviction["kind"] == Self.kind("policy", "v1", "Eviction"))
                #expect(eviction["requestKind"] == Self.kind("policy", "v1", "Eviction"))
                #expect(eviction["resource"] == ["group": "", "version": "v1", "resource": "pods"])
                #expect(eviction["operation"] == "CREATE")
                #expect(eviction["name"] == "evicted")
                #expect(eviction["namespace"] == "default")
                #expect(eviction["object"]?["kind"] == "Eviction")
                let token = try await ask("serviceaccounts/bot/token", #"{"spec":{"audiences":["a"]}}"#)
                #expect(token["kind"] == Self.kind("authentication.k8s.io", "v1", "TokenRequest"))
                #expect(token["name"] == "bot")
                #expect(token["object"]?["spec"]?["audiences"] == ["a"])
            }
        }
    }

    @Test func hooksSeeThePatchedNodeAndTheStoredOne() async throws {
        try await AskedHooks.run { hooks in
            try await TestServer.run { server in
                let node = #"{"metadata":{"name":"n","labels":{"a":"old"}},"spec":{"unschedulable":true}}"#
                try await server.make("/api/v1/nodes", node)
                let entry = hooks.entry("/all", resources: #""nodes""#)
                try await server.install("validatingwebhookconfigurations", "h", [entry])
                try await server.wait(for: hooks) {
                    _ = try await server.send("POST", "/api/v1/nodes?dryRun=All", #"{"metadata":{"name":"probe"}}"#)
                }
                let patch = #"{"metadata":{"labels":{"a":"new"}},"spec":{"unschedulable":null}}"#
                #expect(try await server.mergePatch("/api/v1/nodes/n", patch).status == 200)
                let request = try #require(hooks.take().last?.request)
                #expect(request["object"]?["metadata"]?["labels"]?["a"] == "new")
                #expect(request["oldObject"]?["metadata"]?["labels"]?["a"] == "old")
                #expect(request["oldObject"]?["spec"]?["unschedulable"] == true)
            }
        }
    }

    @Test func scalesAreWhatIsChanged() async throws {
        let answers: [String: AskedHooks.Answer] = [
            "/cap": { _ in AskedHooks.patch([["op": "replace", "path": "/spec/replicas", "value": 3]]) }
        ]
        try await AskedHooks.run(answers) { hooks in
            try await TestServer.run { server in
                let deployments = "/apis/apps/v1/namespaces/default/deployments"
                let body = """
                    {"metadata":{"name":"d"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"a"}},
                    "template":{"metadata":{"labels":{"app":"a"}},"spec":{"containers":[{"name":"c","image":"i"}]}}}}
                    """
                try await server.make(deployments, body)
                try await server.install(
                    "mutatingwebhookconfigurations",
                    "m",
                    [hooks.entry("/cap", resources: #""deployments/scale""#, group: "apps")]
                )
                try await server.install(
                    "validatingwebhookconfigurations",
                    "v",
                    [hooks.entry("/whole", resources: #""deployments""#, group: "apps")]
                )
                func scale(_ replicas: Int) async throws -> TestResponse {
                    try await server.mergePatch(deployments + "/d/scale", #"{"spec":{"replicas":\#(replicas)}}"#)
                }
                try await eventually { try await scale(9)["spec.replicas"] == 3 }
                _ = hooks.take()
                #expect(try await scale(7)["spec.replicas"] == 3)
                #expect(try await server.send("GET", deployments + "/d")["spec.replicas"] == 3)
                let asked = hooks.take()
                #expect(asked.map(\.path) == ["/cap"])
                let request = try #require(asked.first?.request)
                #expect(request["kind"] == Self.kind("autoscaling", "v1", "Scale"))
                #expect(request["resource"]?["resource"] == "deployments")
                #expect(request["subResource"] == "scale")
                #expect(request["operation"] == "UPDATE")
                #expect(request["name"] == "d")
                #expect(request["object"]?["spec"]?["replicas"] == 7)
                #expect(request["oldObject"]?["spec"]?["replicas"] == 3)
                #expect(request["oldObject"]?["kind"] == "Scale")
            }
        }
    }

    /// As in Kubernetes the request is answered well, with a status that is none: clients read that.
    @Test func twoBudgetsAreOneTooMany() async throws {
        try await TestServer.run { server in
            try await server.make(Self.core + "serviceaccounts", #"{"metadata":{"name":"default"}}"#)
            try await server.make(Self.pods, Self.pod("p"))
            for name in ["one", "two"] {
                try await server.make(
                    "/apis/policy/v1/namespaces/default/poddisruptionbudgets",
                    #"{"metadata":{"name":"\#(name)"},"spec":{"selector":{"matchLabels":{"app":"a"}}}}"#
                )
            }
            let running = try await server.mergePatch(Self.pods + "/p/status", #"{"status":{"phase":"Running"}}"#)
            #expect(running.status == 200)
            let answer = try await server.send("POST", Self.pods + "/p/eviction", Self.eviction("p"))
            #expect(answer.status == 201)
            #expect(
                answer.text == #"{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"#
                    + #""This pod has more than one PodDisruptionBudget, which the eviction subresource does not "#
                    + #"support.","code":500}"# + "\n"
            )
            #expect(try await server.send("GET", Self.pods + "/p").status == 200)
        }
    }

    @Test func nodesAskOnlyForTheirOwnPods() async throws {
        let key = try await ServiceAccountKey()
        try await TestServer.run {
            $0.serviceAccountKey = key
            $0.enabledAdmissionPlugins = ["NodeRestriction"]
        } _: { server in
            try await server.grant("system:node:mine", verb: "create", on: "pods/binding")
            try await server.make(Self.core + "serviceaccounts", #"{"metadata":{"name":"bot"}}"#)
            let account = #","serviceAccountName":"bot","nodeName""#
            for name in ["mine", "other"] {
                try await server.make(Self.pods, Self.pod(name, account + #":"\#(name)""#))
            }
            let node = try server.client(ofNode: "mine")
            func ask(_ path: String, _ body: String) async throws -> TestResponse {
                try await TestServer.send(node, "POST", Self.core + path, Array(body.utf8))
            }
            func token(_ pod: String, _ uid: String?) async throws -> TestResponse {
                let member = uid.map { #","uid":"\#($0)""# } ?? ""
                let bound = #"{"apiVersion":"v1","kind":"Pod","name":"\#(pod)"\#(member)}"#
                return try await ask("serviceaccounts/bot/token", #"{"spec":{"boundObjectRef":\#(bound)}}"#)
            }
            func uid(_ pod: String) async throws -> String {
                try #require(try await server.send("GET", Self.pods + "/\(pod)")["metadata.uid"]?.string)
            }
            #expect(try await token("mine", try await uid("mine")).status == 201)
            let start = #"serviceaccounts "bot" is forbidden: node requested token "#
            for (answer, expected) in [
                (try await token("other", try await uid("other")), "bound to a pod scheduled on a different node"),
                (try await token("mine", nil), "with a pod binding without a uid"),
                (try await ask("serviceaccounts/bot/token", #"{"spec":{}}"#), "not bound to a pod"),
            ] {
                #expect(answer.status == 403)
                #expect(answer["message"]?.string == start + expected)
            }
            let bound =
                #""boundObjectRef":{"apiVersion":"v1","kind":"Pod","name":"mine","uid":"\#(try await uid("mine"))"}"#
            let forVault = #"{"spec":{"audiences":["vault"],\#(bound)}}"#
            #expect(try await ask("serviceaccounts/bot/token", forVault).text.contains("tokens for audience"))
            try await server.grant("system:node:mine", verb: "request-serviceaccounts-token-audience", on: "vault")
            try await eventually { try await ask("serviceaccounts/bot/token", forVault).status == 201 }
            #expect(try await TestServer.send(node, "GET", Self.core + "serviceaccounts/bot").status == 200)
            #expect(try await TestServer.send(node, "GET", Self.core + "serviceaccounts/other").status == 403)
            try await Self.expectRejections(of: node, on: server)
            let foreign = try await ask("pods/other/eviction", Self.eviction("other"))
            let reason = #"pods "other" is forbidden: node "mine" can only evict pods with spec.nodeName set to itself"#
            #expect(foreign["message"]?.string == reason)
            #expect(try await ask("pods/other/binding", #"{"target":{"name":"mine"}}"#).status == 403)
            #expect(try await ask("pods/mine/eviction", Self.eviction("mine")).status == 201)
            await node.shutdown()
        }
    }

    /// A node gains no claim, no owner and no certificate of another node.
    private static func expectRejections(of node: HTTPClient, on server: TestServer) async throws {
        try await server.make("/api/v1/nodes", #"{"metadata":{"name":"mine"}}"#)
        let owner = #"{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Node","name":"a","uid":"b"}]}}"#
        let claim = #"{"status":{"resourceClaimStatuses":[{"name":"a","resourceClaimName":"b"}]}}"#
        for (path, patch, part) in [
            ("/api/v1/nodes/mine", owner, "not allowed to modify ownerReferences"),
            (Self.pods + "/mine/status", claim, "cannot update resource claim"),
        ] {
            let type: HTTPHeaders = ["content-type": "application/merge-patch+json"]
            #expect(
                try await TestServer.send(node, "PATCH", path, Array(patch.utf8), headers: type).text.contains(part)
            )
        }
        for (name, status) in [("mine", 201), ("other", 403)] {
            let request = Base64.encode(Array(try SigningRequestPEM.make(commonName: "system:node:\(name)").utf8))
            let body = """
                {"metadata":{"name":"\(name)"},"spec":{"request":"\(request)","usages":["server auth"],
                "signerName":"kubernetes.io/kubelet-serving"}}
                """
            let path = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
            #expect(try await TestServer.send(node, "POST", path, Array(body.utf8)).status == status)
        }
    }
}

extension TestServer {
    /// Allows a user one verb on one resource of the core group.
    fileprivate func grant(_ user: String, verb: String, on resource: String) async throws {
        let path = "/apis/rbac.authorization.k8s.io/v1/"
        let name = #""name":"\#(verb)""#
        let rule = #"{"apiGroups":[""],"resources":["\#(resource)"],"verbs":["\#(verb)"]}"#
        try await self.make(path + "clusterroles", #"{"metadata":{\#(name)},"rules":[\#(rule)]}"#)
        let binding = #""roleRef":{"kind":"ClusterRole",\#(name)},"subjects":[{"kind":"User","name":"\#(user)"}]"#
        try await self.make(path + "clusterrolebindings", #"{"metadata":{\#(name)},\#(binding)}"#)
    }
}

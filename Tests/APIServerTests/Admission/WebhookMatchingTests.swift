import APIServer
import Documents
import KubernetesAPI
import Store
import TestSupport
import Testing
import Transport

/// Which webhooks are asked, in which order, how often, and as what they see a write.
struct WebhookMatchingTests {
    private static let maps = "/api/v1/namespaces/default/configmaps"
    private static let dry = "?dryRun=All"

    private static func map(_ name: String, labels: String = "{}") -> String {
        #"{"metadata":{"name":"\#(name)","labels":\#(labels)},"data":{"a":"b"}}"#
    }

    private static func probe(_ server: TestServer, labels: String = "{}") async throws {
        _ = try await server.send("POST", Self.maps + Self.dry, Self.map("probe", labels: labels))
    }

    @Test func servicesLeadToHooks() async throws {
        try await AskedHooks.run(names: ["hook.default.svc"]) { hooks in
            try await TestServer.run { server in
                let port = try #require(hooks.url.split(separator: ":").last.map(String.init))
                try await server.make(
                    "/api/v1/namespaces/default/services",
                    #"{"metadata":{"name":"hook"},"spec":{"type":"ExternalName","externalName":"127.0.0.1"}}"#
                )
                try await server.make(
                    "/api/v1/namespaces/default/services",
                    #"{"metadata":{"name":"narrow"},"spec":{"ports":[{"port":8443}]}}"#
                )
                func entry(_ name: String, _ service: String, resources: String) -> String {
                    hooks.entry("/\(name)", resources: resources).replacing(
                        #""url":"\#(hooks.url)/\#(name)""#,
                        with: #""service":{"namespace":"default",\#(service)}"#
                    )
                }
                try await server.install(
                    "validatingwebhookconfigurations",
                    "h",
                    [
                        entry(
                            "good",
                            #""name":"hook","port":\#(port),"path":"/by/service/""#,
                            resources: #""configmaps""#
                        ),
                        entry("gone", #""name":"gone","path":"/x""#, resources: #""secrets""#),
                        entry("port", #""name":"narrow""#, resources: #""serviceaccounts""#),
                    ]
                )
                try await server.wait(for: hooks) { try await Self.probe(server) }
                try await Self.probe(server)
                #expect(hooks.take().map(\.path) == ["/by/service"])
                let core = "/api/v1/namespaces/default/"
                let gone = try await server.send("POST", core + "secrets", #"{"metadata":{"name":"s"}}"#)
                let start = "Internal error occurred: failed calling webhook "
                #expect(
                    gone["message"]?.string == start + #""gone.example.com": failed to call webhook: Post "#
                        + #""https://gone.default.svc:443/x?timeout=10s": service "gone" not found"#
                )
                let port443 = try await server.send("POST", core + "serviceaccounts", #"{"metadata":{"name":"s"}}"#)
                #expect(
                    port443["message"]?.string == start + #""port.example.com": failed to call webhook: Post "#
                        + #""https://narrow.default.svc:443/?timeout=10s": no service port 443 found for "#
                        + #"service "narrow""#
                )
            }
        }
    }

    @Test func selectorsChooseObjectsAndNamespaces() async throws {
        try await AskedHooks.run { hooks in
            try await TestServer.run { server in
                let chosen = #"{"matchLabels":{"watched":"yes"}}"#
                try await server.install(
                    "validatingwebhookconfigurations",
                    "h",
                    [
                        hooks.entry("/object", resources: #""configmaps""#, #","objectSelector":\#(chosen)"#),
                        hooks.entry("/namespace", resources: #""*""#, #","namespaceSelector":\#(chosen)"#),
                    ]
                )
                try await server.wait(for: hooks) { try await Self.probe(server, labels: #"{"watched":"yes"}"#) }
                try await server.make(Self.maps, Self.map("m"))
                #expect(hooks.take().isEmpty)
                // What it was counts as well as what it will be.
                for labels in [#"{"watched":"yes"}"#, "{}"] {
                    #expect(try await server.send("PUT", Self.maps + "/m", Self.map("m", labels: labels)).status == 200)
                    #expect(hooks.take().map(\.path) == ["/object"])
                }
                // A namespace is itself what its labels choose.
                let spaces = "/api/v1/namespaces"
                try await server.make(spaces, #"{"metadata":{"name":"far","labels":{"watched":"yes"}}}"#)
                #expect(hooks.take().map(\.path) == ["/namespace"])
                try await server.make("/api/v1/namespaces/far/configmaps", Self.map("m"))
                #expect(hooks.take().map(\.path) == ["/namespace"])
                // Objects in no namespace are in all.
                try await server.make("/api/v1/nodes", #"{"metadata":{"name":"n"}}"#)
                #expect(hooks.take().map(\.path) == ["/namespace"])
            }
        }
    }

    @Test func otherVersionsAreTheSameObjects() async throws {
        try await AskedHooks.run { hooks in
            try await TestServer.run { server in
                let group = "autoscaling"
                let scalers = #""horizontalpodautoscalers""#
                try await server.install(
                    "validatingwebhookconfigurations",
                    "h",
                    [
                        hooks.entry("/equivalent", resources: scalers, group: group, version: "v2"),
                        hooks.entry(
                            "/exact",
                            resources: scalers,
                            group: group,
                            version: "v2",
                            #","matchPolicy":"Exact""#
                        ),
                    ]
                )
                let body = """
                    {"metadata":{"name":"h"},"spec":{"maxReplicas":3,"targetCPUUtilizationPercentage":50,
                    "scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"d"}}}
                    """
                let path = "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers" + Self.dry
                try await server.wait(for: hooks) { _ = try await server.send("POST", path, body) }
                #expect(try await server.send("POST", path, body).status == 201)
                let asked = hooks.take()
                #expect(asked.map(\.path) == ["/equivalent"])
                let request = try #require(asked.first?.request)
                #expect(request["kind"]?["version"] == "v2")
                #expect(request["resource"]?["version"] == "v2")
                #expect(request["requestKind"]?["version"] == "v1")
                #expect(request["requestResource"]?["version"] == "v1")
                #expect(request["object"]?["apiVersion"] == "autoscaling/v2")
                #expect(request["object"]?["spec"]?["metrics"]?.array?.count == 1)
                #expect(request["dryRun"] == true)
            }
        }
    }

    /// Hooks see a write in the order of their configurations' names. One that changes it has those asked again that
    /// want that and came before; what comes in by a hook is held to the rules of the plugins.
    @Test func hooksAreAskedInOrderAndOnceMore() async throws {
        let answers: [String: AskedHooks.Answer] = [
            "/inject": { request in
                let count = request["object"]?["spec"]?["containers"]?.array?.count ?? 0
                guard count < 2 else { return [] }
                return AskedHooks.patch([
                    ["op": "add", "path": "/spec/containers/-", "value": ["name": "added", "image": "i"]]
                ])
            }
        ]
        try await AskedHooks.run(answers) { hooks in
            try await TestServer.run { server in
                let core = "/api/v1/namespaces/default/"
                try await server.make(core + "serviceaccounts", #"{"metadata":{"name":"default"}}"#)
                try await server.make(
                    core + "limitranges",
                    #"{"metadata":{"name":"l"},"spec":{"limits":[{"type":"Container","default":{"cpu":"1"}}]}}"#
                )
                let again = #","reinvocationPolicy":"IfNeeded""#
                let pods = #""pods""#
                let plural = "mutatingwebhookconfigurations"
                try await server.install(plural, "c", [hooks.entry("/last", resources: pods, again)])
                try await server.install(plural, "b", [hooks.entry("/inject", resources: pods)])
                try await server.install(
                    plural,
                    "a",
                    [
                        hooks.entry("/first", resources: pods, again), hooks.entry("/once", resources: pods),
                    ]
                )
                let pod = #"{"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}}"#
                var made = try await server.send("POST", core + "pods" + Self.dry, pod)
                try await eventually {
                    _ = hooks.take()
                    made = try await server.send("POST", core + "pods" + Self.dry, pod)
                    return made["spec.containers.1.name"] == "added"
                }
                // The limits that the plugins gave to the added container are a change for the last one, too.
                #expect(hooks.take().map(\.path) == ["/first", "/once", "/inject", "/last", "/first", "/last"])
                #expect(made["spec.containers.1.resources.limits.cpu"] == "1")
                #expect(made["spec.containers.1.volumeMounts.0.name"] == made["spec.containers.0.volumeMounts.0.name"])
                #expect(made["spec.volumes"]?.array?.count == 1)
            }
        }
    }

    /// Hooks of before `admissionregistration.k8s.io/v1` may have side effects; such one lies in the store as it was.
    @Test func sideEffectsForbidDryRuns() async throws {
        try await AskedHooks.run { hooks in
            try await TestServer.run { server in
                let lenient = #","failurePolicy":"Ignore""#
                let entry = hooks.entry("/old", resources: #""configmaps""#, lenient)
                try await server.install("validatingwebhookconfigurations", "h", [entry])
                try await server.wait(for: hooks) { try await Self.probe(server) }
                let key = [UInt8]("/registry/validatingwebhookconfigurations/h".utf8)
                let value = try #require(try await server.store.get(key).value).value
                _ = try await server.store.put(key, value.replacing([UInt8]("None".utf8), with: [UInt8]("Some".utf8)))
                try await eventually {
                    try await server.send("POST", Self.maps + Self.dry, Self.map("m")).status == 400
                }
                let refused = try await server.send("POST", Self.maps + Self.dry, Self.map("m"))
                #expect(refused["reason"] == "BadRequest")
                #expect(refused["message"] == #"admission webhook "old.example.com" does not support dry run"#)
                #expect(try await server.send("POST", Self.maps, Self.map("m")).status == 201)
            }
        }
    }

    /// A patch that cannot be is no failure of the call, which a hook may have overlooked.
    @Test func patchesThatCannotBeRefuse() async throws {
        let answers: [String: AskedHooks.Answer] = [
            "/patch": { _ in AskedHooks.patch([["op": "remove", "path": "/data/none"]]) }
        ]
        try await AskedHooks.run(answers) { hooks in
            try await TestServer.run { server in
                try await server.make(Self.maps, Self.map("m"))
                let lenient = #","failurePolicy":"Ignore""#
                let entry = hooks.entry("/patch", resources: #""configmaps""#, lenient)
                try await server.install("mutatingwebhookconfigurations", "h", [entry])
                try await server.wait(for: hooks) { try await Self.probe(server) }
                let created = try await server.send("POST", Self.maps, Self.map("n"))
                #expect(created.status == 500)
                #expect(created["reason"] == "InternalError")
                let deleted = try await server.send("DELETE", Self.maps + "/m")
                #expect(
                    deleted["message"]?.string == "Internal error occurred: admission webhook \"patch.example.com\" "
                        + "attempted to modify the object, which is not supported for this operation"
                )
            }
        }
    }
}

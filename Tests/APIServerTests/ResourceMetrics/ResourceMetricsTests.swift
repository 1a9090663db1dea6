import Core
import Documents
import KubernetesAPI
import TestSupport
import Testing
import Transport
import Wire

/// `metrics.k8s.io` as metrics-server has it.
struct ResourceMetricsTests {
    private static let root = "/apis/metrics.k8s.io/v1beta1"

    private static func names(_ list: TestResponse) -> [String] {
        (list["items"]?.array ?? []).compactMap { $0["metadata"]?["name"]?.string }
    }

    private static func run(_ body: (TestServer) async throws -> Void) async throws {
        try await FakeKubelet.run { server in
            try await FakeUsage.fill(server)
            try await body(server)
        }
    }

    /// Nobody has asked before: the first answer has all there is.
    @Test func nodesAndPodsAreKnownAtOnce() async throws {
        try await Self.run { server in
            let nodes = try await server.send("GET", Self.root + "/nodes")
            #expect(nodes["kind"] == "NodeMetricsList")
            #expect(nodes["apiVersion"] == "metrics.k8s.io/v1beta1")
            #expect(nodes["metadata"] == [:])
            #expect(Self.names(nodes) == ["n"])
            #expect(nodes["items.0.usage.memory"] == "2Gi")
            let cpu = try #require(nodes["items.0.usage.cpu"]?.string)
            #expect(try Quantity(cpu).milliValue == 1000, "\(cpu)")
            let window = try #require(nodes["items.0.window"]?.string.flatMap(DurationText.decode))
            #expect((1...60_000_000_000).contains(window))
            #expect(nodes["items.0.timestamp"]?.string?.hasSuffix("Z") == true)
            #expect(nodes["items.0.metadata.creationTimestamp"]?.string?.hasSuffix("Z") == true)
            let pods = try await server.send("GET", Self.root + "/pods")
            #expect(Self.names(pods) == ["idle", "web", "db"])
            let pod = try await server.send("GET", Self.root + "/namespaces/default/pods/web")
            #expect(pod["kind"] == "PodMetrics")
            #expect(pod["metadata.labels"] == ["app": "web"])
            #expect(pod["containers"]?.array?.compactMap { $0["name"] } == ["app", "side"])
            #expect(pod["containers.1.usage.memory"] == "16Mi")
        }
    }

    @Test func selectorsAndFormsAreAsForStoredObjects() async throws {
        try await Self.run { server in
            func list(_ query: String) async throws -> TestResponse { try await server.send("GET", Self.root + query) }
            #expect(Self.names(try await list("/pods?labelSelector=app%3Dweb")) == ["web"])
            #expect(Self.names(try await list("/pods?fieldSelector=metadata.namespace!%3Ddefault")) == ["db"])
            #expect(Self.names(try await list("/nodes?fieldSelector=metadata.name%3Dx")) == [])
            #expect(Self.names(try await list("/namespaces/team/pods")) == ["db"])
            let refused = try await list("/pods?fieldSelector=spec.nodeName%3Dn")
            #expect(refused.status == 400)
            let known = #"only "metadata.name", "metadata.namespace""#
            #expect(refused["message"]?.string == #""spec.nodeName" is not a known field selector: "# + known)
            let form = "application/json;as=Table;v=v1;g=meta.k8s.io"
            let table = try await server.send("GET", Self.root + "/pods", headers: ["accept": form])
            let columns = table["columnDefinitions"]?.array ?? []
            #expect(columns.compactMap { $0["name"] } == ["Name", "cpu", "memory", "Window"])
            #expect(columns.compactMap { $0["format"] } == ["name", "quantity", "quantity", "duration"])
            #expect(table["rows.1.cells.0"] == "web")
            #expect(table["rows.1.cells.2"] == "80Mi")
            let partial = "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io"
            let metadata = try await server.send("GET", Self.root + "/pods", headers: ["accept": partial])
            #expect(metadata["kind"] == "PartialObjectMetadataList")
            #expect(metadata["items.1.metadata.name"] == "web")
            let protobuf = ["accept": "application/vnd.kubernetes.protobuf"] as HTTPHeaders
            let message = try await server.send("GET", Self.root + "/nodes/n", headers: protobuf)
            let node = try MetricsV1beta1.NodeMetrics(protobuf: try ObjectEnvelope(message.bytes).raw)
            #expect(node.usage["memory"]?.string == "2Gi")
        }
    }

    @Test(arguments: [
        ("GET", "/namespaces/default/pods/new", 404, #"pods.metrics.k8s.io "default/new" not found"#),
        ("GET", "/namespaces/default/pods/none", 404, #"pods "none" not found"#),
        ("GET", "/nodes/dead", 404, #"nodes.metrics.k8s.io "dead" not found"#),
        ("GET", "/nodes/none", 404, #"node "none" not found"#),
        ("DELETE", "/nodes/n", 405, "the server does not allow this method on the requested resource"),
        ("GET", "/pods?watch=1", 405, "the server does not allow this method on the requested resource"),
        ("GET", "/nodes/n/status", 404, "the server could not find the requested resource"),
        ("GET", "/namespaces/default/nodes/n", 404, "the server could not find the requested resource"),
        ("GET", "/pods/web", 404, "the server could not find the requested resource"),
    ])
    func rejectionsAreThoseOfMetricsServer(_ method: String, _ path: String, _ status: Int, _ message: String)
        async throws
    {
        try await Self.run { server in
            let answer = try await server.send(method, Self.root + path)
            #expect(answer.status == status)
            #expect(answer["message"]?.string == message)
        }
    }

    @Test func theGroupIsDiscoveredAndDescribed() async throws {
        try await TestServer.run { server in
            let list = try await server.send("GET", Self.root)
            let verbs: JSONValue = ["get", "list"]
            #expect(
                list["resources"] == [
                    ["name": "nodes", "singularName": "", "namespaced": false, "kind": "NodeMetrics", "verbs": verbs],
                    ["name": "pods", "singularName": "", "namespaced": true, "kind": "PodMetrics", "verbs": verbs],
                ]
            )
            let form = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
            let all = try await server.send("GET", "/apis", headers: ["accept": form])
            #expect(all["items"]?.array?.last?["metadata"]?["name"] == "metrics.k8s.io")
            let description = try await server.send("GET", "/openapi/v3" + Self.root)
            #expect(description["paths"]?[Self.root + "/namespaces/{namespace}/pods/{name}"]?["get"] != nil)
            let kind = "io.k8s.metrics.pkg.apis.metrics.v1beta1.PodMetrics"
            #expect(description["components"]?["schemas"]?[kind] != nil)
        }
    }

    @Test(arguments: ["v1", "v1beta1"]) func eachVersionHasTheUsage(version: String) async throws {
        try await Self.run { server in
            let root = "/apis/metrics.k8s.io/\(version)"
            let node = try await server.send("GET", root + "/nodes/n")
            #expect(node["apiVersion"]?.string == "metrics.k8s.io/\(version)")
            #expect(node["usage.memory"] == "2Gi")
            let pods = try await server.send("GET", root + "/pods")
            #expect(pods["apiVersion"]?.string == "metrics.k8s.io/\(version)")
            #expect(Self.names(pods) == ["idle", "web", "db"])
            #expect(pods["items.0.containers.0.usage.memory"] != nil)
        }
    }

    /// Helm refuses a chart whose objects exist already.
    @Test func aServerOfTheAdministratorsTakesOver() async throws {
        try await Self.run { server in
            let path = AggregationTests.path + "/v1beta1.metrics.k8s.io"
            #expect(try await server.send("GET", path).status == 404)
            let theirs = """
                {"apiVersion":"apiregistration.k8s.io/v1","kind":"APIService",
                 "metadata":{"name":"v1beta1.metrics.k8s.io"},
                 "spec":{"group":"metrics.k8s.io","version":"v1beta1","groupPriorityMinimum":100,"versionPriority":100,
                         "insecureSkipTLSVerify":true,"service":{"namespace":"kube-system","name":"m"}}}
                """
            #expect(try await server.send("POST", AggregationTests.path, theirs).status == 201)
            try await eventually { try await server.send("GET", Self.root + "/nodes").status == 503 }
            #expect(try await server.send("DELETE", path).status == 200)
            try await eventually { try await server.send("GET", Self.root + "/nodes").status == 200 }
        }
    }
}

import APIServer
import Core
import Documents
import Identity
import KubernetesAPI
import TestSupport
import Testing
import Transport

/// Registrations of API groups: the server's own, and those whose servers can not be reached.
struct APIServiceTests {
    private static let name = "v1.far.example.com"
    private static let label = "kube-aggregator.kubernetes.io/automanaged"

    private static func registration(_ more: String = "") -> String {
        """
        {"metadata":{"name":"\(Self.name)"},"spec":{"group":"far.example.com","version":"v1",
         "groupPriorityMinimum":100,"versionPriority":10,"insecureSkipTLSVerify":true,
         "service":{"namespace":"default","name":"far"\(more)}}}
        """
    }

    @Test func sayWhyTheirServersAreNotReached() async throws {
        try await TestServer.run { server in
            try await server.make(AggregationTests.path, Self.registration())
            let made = try await server.send("GET", "\(AggregationTests.path)/\(Self.name)")
            #expect(made["spec.service.port"]?.integer == 443)
            try await server.availability(
                Self.name,
                is: #"False ServiceNotFound service/far in "default" is not present"#
            )
            let refused = try await server.send("GET", "/apis/far.example.com/v1/things")
            #expect(refused.status == 503)
            #expect(refused.text == "service unavailable\n")
            #expect(refused.headers.first("content-type") == "text/plain; charset=utf-8")
            let services = "/api/v1/namespaces/default/services"
            try await server.make(
                services,
                #"{"metadata":{"name":"far"},"spec":{"ports":[{"name":"web","port":80}]}}"#
            )
            try await server.availability(
                Self.name,
                is: #"False ServicePortError service/far in "default" is not listening on port 443"#
            )
            let patch = #"{"spec":{"ports":[{"name":"https","port":443}]}}"#
            #expect(try await server.mergePatch(services + "/far", patch).status == 200)
            try await server.availability(
                Self.name,
                is: #"False EndpointsNotFound cannot find endpointslices for service/far in "default""#
            )
            let slices = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices"
            let slice = """
                {"metadata":{"name":"a","labels":{"kubernetes.io/service-name":"far"}},"addressType":"IPv4",
                 "endpoints":[{"addresses":["10.1.2.3"],"conditions":{"ready":false}}],
                 "ports":[{"name":"https","port":1}]}
                """
            try await server.make(slices, slice)
            let missing = #"endpointslices for service/far in "default" have no addresses with port name "https""#
            try await server.availability(Self.name, is: "False MissingEndpoints \(missing)")
            #expect(try await server.send("DELETE", services + "/far").status == 200)
            try await server.make(
                services,
                #"{"metadata":{"name":"far"},"spec":{"type":"ExternalName","externalName":"127.0.0.1"}}"#
            )
            try await eventually {
                let service = try await server.send("GET", "\(AggregationTests.path)/\(Self.name)")
                let start = #"failing or missing response from https://127.0.0.1:443/apis/far.example.com/v1: Get "#
                return service["status.conditions.0.message"]?.string?.hasPrefix(start) == true
            }
            let form = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
            let all = try await server.send("GET", "/apis", headers: ["accept": form])
            let group = all["items"]?.array?.first { $0["metadata"]?["name"] == "far.example.com" }
            #expect(group?["versions"]?.array?.first?["freshness"] == "Stale")
            let removed = form.replacing("v=v2", with: "v=v2beta1") + ",application/json"
            #expect(try await server.send("GET", "/apis", headers: ["accept": removed])["kind"] == "APIGroupList")
        }
    }

    @Test func theServersOwnAreAnnounced() async throws {
        try await TestServer.run { server in
            let all = try await server.send("GET", AggregationTests.path)
            let items = all["items"]?.array ?? []
            // The name of the metrics API stays free for metrics-server's chart.
            let unannounced = ["apiregistration.k8s.io", "metrics.k8s.io"]
            let expected = ResourceRegistry.builtIn.groups.filter { !unannounced.contains($0.group) }
                .map { "\($0.version).\($0.group)" }
            #expect(Set(items.compactMap { $0["metadata"]?["name"]?.string }) == Set(expected))
            let core = try await server.send("GET", AggregationTests.path + "/v1.")
            #expect(core["spec"] == ["version": "v1", "groupPriorityMinimum": 18_000, "versionPriority": 1])
            #expect(core["metadata.labels"] == [Self.label: "onstart"])
            let scaling = try await server.send("GET", AggregationTests.path + "/v2.autoscaling")
            #expect(scaling["spec.groupPriorityMinimum"] == 17_500)
            #expect(scaling["spec.versionPriority"] == 30)
            try await server.availability("v1.apps", is: "True Local Local APIServices are always available")
        }
    }

    @Test func thoseOfCustomResourcesComeAndGo() async throws {
        try await TestServer.run { server in
            try await server.define(CustomDefinition.cronTab())
            let path = AggregationTests.path + "/v1.stable.example.com"
            try await eventually { try await server.send("GET", path).status == 200 }
            let made = try await server.send("GET", path)
            #expect(made["metadata.labels"] == [Self.label: "true"])
            #expect(made["spec.groupPriorityMinimum"] == 1000)
            #expect(made["spec.versionPriority"] == 100)
            #expect(try await server.send("DELETE", path).status == 200)
            try await eventually {
                let again = try await server.send("GET", path)
                return again.status == 200 && again["metadata.uid"] != made["metadata.uid"]
            }
            let definition = CustomDefinition.path + "/crontabs.stable.example.com"
            #expect(try await server.send("DELETE", definition).status == 200)
            try await eventually { try await server.send("GET", path).status == 404 }
        }
    }

    /// A second server of this kind, over HTTP/2, whose authentication goes by the first one's word.
    @Test func oneServerOffersWhatAnotherHas() async throws {
        let proxy = try FrontProxy()
        try await TestServer.run(store: MemoryStore()) {
            proxy.configure(&$0)
        } _: { other in
            try await other.define(CustomDefinition.cronTab())
            try await TestServer.run(store: MemoryStore()) {
                proxy.configure(&$0)
            } _: { server in
                try await server.make(
                    "/api/v1/namespaces/default/services",
                    #"{"metadata":{"name":"other"},"spec":{"type":"ExternalName","externalName":"127.0.0.1"}}"#
                )
                try await server.make(
                    AggregationTests.path,
                    """
                    {"metadata":{"name":"v1.stable.example.com"},"spec":{"group":"stable.example.com",
                     "version":"v1","groupPriorityMinimum":100,"versionPriority":10,"insecureSkipTLSVerify":true,
                     "service":{"namespace":"default","name":"other","port":\(other.port)}}}
                    """
                )
                try await server.availability("v1.stable.example.com", is: "True Passed all checks passed")
                try await server.make(CustomDefinition.tabs, CustomDefinition.object("a", spec: "{}"))
                #expect(try await other.send("GET", CustomDefinition.tabs + "/a").status == 200)
                let nobody = try TestServer.client(server.port, server.authority, user: "nobody")
                let refused = try await TestServer.send(nobody, "GET", CustomDefinition.tabs)
                #expect(refused.status == 403)
                await nobody.shutdown()
            }
        }
    }

    @Test func serversAreToldByWhomUsersAreKnown() async throws {
        let proxy = try FrontProxy()
        try await TestServer.run(store: MemoryStore()) {
            proxy.configure(&$0)
        } _: { server in
            let map = try await server.send(
                "GET",
                "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication"
            )
            #expect(
                map["data"] == [
                    "client-ca-file": .string(server.authority.certificatePEM),
                    "requestheader-allowed-names": #"["front-proxy-client"]"#,
                    "requestheader-client-ca-file": .string(proxy.authority.certificatePEM),
                    "requestheader-extra-headers-prefix": #"["X-Remote-Extra-"]"#,
                    "requestheader-group-headers": #"["X-Remote-Group"]"#,
                    "requestheader-username-headers": #"["X-Remote-User"]"#,
                ]
            )
        }
    }
}

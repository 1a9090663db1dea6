import Documents
import KubernetesAPI
import Store
import Testing
import Transport
import Wire

/// The view of all pods that nodes get for NetworkPolicies.
struct PodAddressTests {
    private static let path = "/apis/martlet.io/v1/podaddresses"
    private static let pods = "/api/v1/namespaces/default/pods"

    /// Everything that nodes must not see says "private".
    private static func pod(_ name: String) -> [UInt8] {
        var pod = CoreV1.Pod()
        pod.metadata.namespace = "default"
        pod.metadata.name = name
        pod.metadata.labels = ["app": "web"]
        pod.metadata.annotations = ["note": "private"]
        pod.spec.nodeName = "worker"
        pod.spec.serviceAccountName = "private"
        pod.spec.containers = [
            CoreV1.Container {
                $0.name = "private"
                $0.image = "private"
                $0.args = ["private", String(repeating: "x", count: 64_000)]
                $0.ports = [
                    CoreV1.ContainerPort {
                        $0.name = "http-port"
                        $0.containerPort = 8080
                    }
                ]
            }
        ]
        pod.status.phase = "Running"
        pod.status.podIP = "10.244.1.2"
        pod.status.message = "private"
        pod.status.conditions = [
            CoreV1.PodCondition {
                $0.type = "Ready"
                $0.status = "True"
                $0.message = "private"
            }
        ]
        return ObjectEnvelope(pod.underlying).bytes()
    }

    private static func put(_ name: String, _ server: TestServer) async throws {
        _ = try await server.store.put(Array("/registry/pods/default/\(name)".utf8), Self.pod(name))
    }

    /// The list is long enough to be written in pieces, which can come straight from the stored bytes.
    @Test func listsHaveAddressesButNoSpecs() async throws {
        try await TestServer.run { server in
            for number in 0..<12 { try await Self.put("p\(number)", server) }
            let table = "application/json;as=Table;g=meta.k8s.io;v=v1,application/json"
            for accept in ["application/json", "application/yaml", "application/vnd.kubernetes.protobuf", table] {
                for query in ["?limit=2&includeObject=Object", "?fieldSelector=status.phase!=Failed", ""] {
                    let list = try await server.send("GET", Self.path + query, headers: ["accept": accept])
                    let text = String(decoding: try list.unpacked(), as: UTF8.self)
                    let words = ["10.244.1.2", "http-port", "web", "worker", "Ready", "private"]
                    let hidden = words.filter { !text.contains($0) }
                    #expect(hidden == ["private"], "\(accept) \(query)")
                }
            }
        }
    }

    /// A watcher of whole pods has each event encoded first, and encodings are shared.
    @Test func watchesHaveAddressesButNoSpecs() async throws {
        try await TestServer.run { server in
            try await Self.put("first", server)
            var whole = try await WatchedEvents(server, Self.pods + "?watch=1")
            var reduced = try await WatchedEvents(server, Self.path + "?watch=1")
            for name in ["first", "second"] {
                if name == "second" { try await Self.put(name, server) }
                #expect(try await whole.next()["object"]?["status"]?["message"] == "private")
                let event = try await reduced.next()
                #expect(event["object"]?["metadata"]?["name"]?.string == name)
                #expect(event["object"]?["status"]?["podIP"] == "10.244.1.2")
                #expect(!String(decoding: event.encoded, as: UTF8.self).contains("private"))
            }
        }
    }

    @Test func nothingElseIsServed() async throws {
        try await TestServer.run { server in
            try await Self.put("first", server)
            let one = "/apis/martlet.io/v1/namespaces/default/podaddresses/first"
            #expect(try await server.send("GET", one).status == 405)
            #expect(try await server.send("GET", one + "/log").status == 405)
            #expect(try await server.send("DELETE", Self.path).status == 405)
            let probe = "?fieldSelector=status.phase=Running,spec.serviceAccountName=private"
            #expect(try await server.send("GET", Self.path + probe).status == 400)
        }
    }
}

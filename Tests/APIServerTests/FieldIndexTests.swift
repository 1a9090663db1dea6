import Documents
import KubernetesAPI
import Synchronization
import TestSupport
import Testing

/// Pods by their node: told without a look at the others.
@Suite struct FieldIndexTests {
    private static func pod(_ name: String, on node: String) -> String {
        """
        {"metadata":{"name":"\(name)"},"spec":{"nodeName":"\(node)","containers":[{"name":"c","image":"i"}]}}
        """
    }

    private static func makeAccounts(_ server: TestServer, _ namespaces: String...) async throws {
        for namespace in namespaces {
            let path = "/api/v1/namespaces/\(namespace)/serviceaccounts"
            #expect(try await server.send("POST", path, #"{"metadata":{"name":"default"}}"#).status == 201)
        }
    }

    private static func names(_ server: TestServer, _ path: String) async throws -> [String] {
        let list = try await server.send("GET", "/api/v1/\(path)").json
        return list["items"]?.array?.compactMap { $0["metadata"]?["name"]?.string } ?? []
    }

    @Test func aNodesPodsAreFoundWithoutTheList() async throws {
        try await TestServer.run { server in
            try await Self.makeAccounts(server, "default", "kube-public")
            for (name, namespace, node) in [("a", "default", "n1"), ("b", "default", "n2"), ("c", "kube-public", "n1")]
            {
                let path = "/api/v1/namespaces/\(namespace)/pods"
                #expect(try await server.send("POST", path, Self.pod(name, on: node)).status == 201)
            }
            let query = "?fieldSelector=spec.nodeName%3Dn1"
            // By now the index has seen the list of pods, and from here on nobody gets it.
            try await eventually { try await Self.names(server, "pods\(query)") == ["a", "c"] }
            server.store.heldPrefix.withLock { $0 = "/registry/pods/" }
            #expect(try await Self.names(server, "pods\(query)") == ["a", "c"])
            #expect(try await Self.names(server, "namespaces/default/pods\(query)&resourceVersion=0") == ["a"])
            #expect(try await Self.names(server, "pods\(query),metadata.name!=a") == ["c"])
            #expect(try await Self.names(server, "pods\(query)&limit=1") == ["a"])
            for name in ["d", "e"] {
                let path = "/api/v1/namespaces/default/pods"
                #expect(try await server.send("POST", path, Self.pod(name, on: "n1")).status == 201)
            }
            let path = "/api/v1/namespaces/default/pods/a?gracePeriodSeconds=0"
            #expect(try await server.send("DELETE", path).status == 200)
            #expect(try await Self.names(server, "pods\(query)") == ["d", "e", "c"])
        }
    }

    @Test func aPagedListGoesOnFromWhereTheIndexLeftOff() async throws {
        try await TestServer.run { server in
            try await Self.makeAccounts(server, "default")
            for number in 1...5 {
                let path = "/api/v1/namespaces/default/pods"
                let node = number == 3 ? "n2" : "n1"
                #expect(try await server.send("POST", path, Self.pod("p\(number)", on: node)).status == 201)
            }
            var names = [String]()
            var token = ""
            repeat {
                let query = "fieldSelector=spec.nodeName%3Dn1&limit=2\(token.isEmpty ? "" : "&continue=\(token)")"
                let list = try await server.send("GET", "/api/v1/pods?\(query)").json
                names += list["items"]?.array?.compactMap { $0["metadata"]?["name"]?.string } ?? []
                token = list["metadata"]?["continue"]?.string ?? ""
            } while !token.isEmpty
            #expect(names == ["p1", "p2", "p4", "p5"])
        }
    }
}

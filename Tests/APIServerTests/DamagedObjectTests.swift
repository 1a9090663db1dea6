import Documents
import KubernetesAPI
import Synchronization
import Testing

/// An object whose value the store can not read any more: it is named, and can be deleted like any other.
@Suite struct DamagedObjectTests {
    private static let maps = "/api/v1/namespaces/default/configmaps"

    @Test func isNamedAndCanBeDeleted() async throws {
        try await TestServer.run { server in
            for name in ["a", "b"] {
                let body = #"{"metadata":{"name":"\#(name)","finalizers":["example.com/f"]}}"#
                #expect(try await server.send("POST", Self.maps, body).status == 201)
            }
            let key = "/registry/configmaps/default/a"
            server.store.damaged.withLock { $0 = [Array(key.utf8)] }
            for path in [Self.maps, Self.maps + "/a"] {
                let response = try await server.send("GET", path)
                #expect(response.status == 500)
                #expect(response["message"]?.string == "Internal error occurred: the value of \"\(key)\" is damaged")
            }
            #expect(try await server.send("DELETE", Self.maps + "/a").status == 200)
            #expect(try await server.send("GET", Self.maps + "/a").status == 404)
            #expect(try await server.send("GET", Self.maps).status == 200)
        }
    }
}

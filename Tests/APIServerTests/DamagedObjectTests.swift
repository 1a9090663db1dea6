import Documents
import KubernetesAPI
import Synchronization
import Testing
import Transport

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

    @Test func anUnsafeDeletionTakesOnlyWhatCannotBeRead() async throws {
        try await TestServer.run { server in
            let option = "?ignoreStoreReadErrorWithClusterBreakingPotential=true"
            let path = Self.maps + "/a"
            try await server.make(Self.maps, #"{"metadata":{"name":"a"}}"#)
            #expect(try await server.send("DELETE", path + option).status == 409)
            #expect(try await server.send("DELETE", Self.maps + option).status == 422)
            server.store.damaged.withLock { $0 = [Array("/registry/configmaps/default/a".utf8)] }
            #expect(try await server.send("DELETE", path + option + "&gracePeriodSeconds=0").status == 422)
            #expect(try await server.send("DELETE", path + option + "&dryRun=All").status == 200)
            #expect(try await server.send("GET", path).status == 500)
            #expect(try await server.send("DELETE", path + option)["details.kind"] == "ConfigMap")
            #expect(try await server.send("GET", path).status == 404)
        }
    }

    @Test func anUnsafeDeletionNeedsItsOwnPermission() async throws {
        try await TestServer.run { server in
            // This user may delete Secrets.
            let client = try TestServer.client(server.port, server.authority, user: "system:kube-controller-manager")
            let path = "/api/v1/namespaces/default/secrets/a?ignoreStoreReadErrorWithClusterBreakingPotential=true"
            let answer = try await TestServer.send(client, "DELETE", path)
            await client.shutdown()
            #expect(answer.status == 403 && answer.text.contains("unsafe-delete-ignore-read-errors"), "\(answer.text)")
        }
    }
}

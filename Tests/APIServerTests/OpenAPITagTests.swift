import Documents
import KubernetesAPI
import TestSupport
import Testing
import Transport

/// Clients keep the API's description, and ask whether it is still good.
struct OpenAPITagTests {
    @Test func documentsAreKnownByTheirTags() async throws {
        try await TestServer.run { server in
            for path in ["/openapi/v3", "/openapi/v3/apis/apps/v1", "/openapi/v2"] {
                let first = try await server.send("GET", path)
                #expect(first.status == 200)
                let tag = try #require(first.headers.first("etag"), "\(path)")
                #expect(tag.hasPrefix("\"") && tag.hasSuffix("\""))
                let again = try await server.send("GET", path, headers: ["if-none-match": tag])
                #expect(again.status == 304, "\(path)")
                #expect(again.bytes.isEmpty)
                #expect(again.headers.first("etag") == tag)
                #expect(try await server.send("GET", path, headers: ["if-none-match": "\"old\""]).status == 200)
            }
        }
    }

    @Test func oldHashesAreSentOn() async throws {
        try await TestServer.run { server in
            let index = try await server.send("GET", "/openapi/v3")
            let apps = index["paths"]?["apis/apps/v1"]?["serverRelativeURL"]?.string
            let url = try #require(apps)
            let current = try await server.send("GET", url)
            #expect(current.status == 200)
            #expect(current.headers.first("cache-control") == "public, immutable")
            let old = try await server.send("GET", "/openapi/v3/apis/apps/v1?hash=0123")
            #expect(old.status == 301)
            #expect(old.headers.first("location") == url)
        }
    }

    @Test func aggregatedDiscoveryIsValidUntilADefinitionIsAdded() async throws {
        try await TestServer.run { server in
            let form = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
            let tag = try #require(
                try await server.send("GET", "/apis", headers: ["accept": form]).headers.first("etag")
            )
            let headers: HTTPHeaders = ["accept": form, "if-none-match": tag]
            #expect(try await server.send("GET", "/apis", headers: headers).status == 304)
            #expect(try await server.send("GET", "/api", headers: headers).status == 200)
            #expect(try await server.send("POST", CustomDefinition.path, CustomDefinition.cronTab()).status == 201)
            try await eventually { try await server.send("GET", "/apis", headers: headers).status == 200 }
        }
    }

    /// The index changes with what there is to describe.
    @Test func theIndexFollowsDefinitions() async throws {
        try await TestServer.run { server in
            let before = try await server.send("GET", "/openapi/v3").headers.first("etag")
            #expect(try await server.send("POST", CustomDefinition.path, CustomDefinition.cronTab()).status == 201)
            try await eventually { try await server.send("GET", "/openapi/v3").headers.first("etag") != before }
        }
    }
}

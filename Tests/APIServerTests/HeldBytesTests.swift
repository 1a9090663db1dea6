import Core
import Documents
import KubernetesAPI
import NIOCore
import Synchronization
import TestSupport
import Testing
import Transport

@testable import APIServer

/// Counts the bytes that a server keeps of large objects, as its metrics report them.
struct HeldBytesTests {
    private static let secrets = "/api/v1/namespaces/default/secrets"

    private static func held(by cache: String, of server: TestServer) async throws -> Int {
        let name = "martlet_apiserver_cache_bytes{cache=\"\(cache)\"} "
        let line = try await server.send("GET", "/metrics").text.split(separator: "\n").first { $0.hasPrefix(name) }
        return try #require(line.flatMap { Int($0.dropFirst(name.utf8.count)) })
    }

    @Test func largeChangesDoNotFillTheWatchWindow() async throws {
        try await TestServer.run { server in
            let version = try #require(try await server.send("GET", Self.secrets)["metadata.resourceVersion"]?.string)
            let path = "\(Self.secrets)?watch=true&resourceVersion=\(version)"
            let head = HTTPRequestHead(method: "GET", path: path, headers: [:])
            let watch = try await server.admin.execute(head, body: nil, timeout: nil)
            let data = String(repeating: "QUJD", count: 50_000)
            for number in 0..<20 {
                let secret = #"{"metadata":{"name":"s\#(number)"},"data":{"release":"\#(data)"}}"#
                #expect(try await server.send("POST", Self.secrets, secret).status == 201)
            }
            // The watcher has read nothing so far, and still gets all of them.
            var events = 0
            while events < 20, let piece = try await watch.body.next() {
                events += piece.readableBytesView.count { $0 == UInt8(ascii: "\n") }
            }
            #expect(events == 20)
            #expect((150_000..<1_300_000).contains(try await Self.held(by: "watch", of: server)))
        }
    }

    @Test func openAPIDocumentsAreKeptAndSentCompressed() async throws {
        try await TestServer.run { server in
            let description = String(repeating: "This sentence describes the field. ", count: 10_000)
            try await server.define(
                CustomDefinition.cronTab(spec: #"{"type":"object","description":"\#(description)"}"#)
            )
            let path = "/openapi/v3/apis/stable.example.com/v1"
            let plain = try await server.send("GET", path)
            let kind = plain.json["components"]?["schemas"]?["com.example.stable.v1.CronTab"]
            #expect(kind?["properties"]?["spec"]?["description"] == .string(description))
            #expect((1..<plain.bytes.count / 10).contains(try await Self.held(by: "openapi", of: server)))
            let compressed = try await server.send("GET", path, headers: ["accept-encoding": "gzip"])
            #expect(compressed.headers.all("content-encoding") == ["gzip"])
            // The format ends with the size of the original, which shows that it was compressed once.
            let size = compressed.bytes.suffix(4).reversed().reduce(0) { $0 << 8 | Int($1) }
            #expect(size == plain.bytes.count)
        }
    }

    @Test func anOutdatedDocumentGivesUpItsRoom() async throws {
        try await TestServer.run { server in
            #expect(try await server.send("GET", "/openapi/v2").status == 200)
            let before = try await Self.held(by: "openapi", of: server)
            try await server.define(CustomDefinition.cronTab(spec: #"{"type":"object"}"#))
            #expect(try await server.send("GET", "/openapi/v3/apis/stable.example.com/v1").status == 200)
            #expect(try await Self.held(by: "openapi", of: server) < before)
        }
    }

    @Test func aDocumentThatDoesNotFitIsStillServed() async throws {
        let budget = CacheBudget(bytesMax: 0)
        let endpoint = OpenAPIEndpoint(catalog: ResourceCatalog(), services: nil, budget: budget)
        let request = ServerRequest(method: "GET", target: "/openapi/v3/apis/apps/v1", time: SystemWallClock().now())
        for _ in 0..<2 {
            let response = try #require(try await endpoint.respond(request))
            guard case .whole(let body) = response.body else { throw TestFailure("the document is streamed") }
            #expect(try JSONParser.parse(Array(body.readableBytesView))["openapi"] == "3.0.0")
        }
        #expect(budget.openAPI.usedBytes == 0)
    }

    @Test(arguments: [false, true]) func aCollectionIsDeletedAndAnsweredInPieces(isStoreFull: Bool) async throws {
        try await TestServer.run { server in
            let data = String(repeating: "QUJD", count: 50_000)
            let names = (0..<8).map { "s\($0)" }
            for name in names {
                let secret = #"{"metadata":{"name":"\#(name)"},"data":{"release":"\#(data)"}}"#
                #expect(try await server.send("POST", Self.secrets, secret).status == 201)
            }
            server.store.state.withLock { $0.isFull = isStoreFull }
            let deleted = try await server.send("DELETE", Self.secrets)
            #expect(deleted.status == 200)
            #expect(try await server.send("GET", Self.secrets)["items"] == [])
            if isStoreFull { return #expect(deleted["status"] == "Success") }
            let items = try #require(deleted["items"]?.array)
            #expect(deleted.headers.first("content-length") == nil)
            #expect(items.map { $0["metadata"]?["name"]?.string } == names)
            #expect(items.allSatisfy { $0["data"]?["release"]?.string == data })
        }
    }

    @Test func cachedMetadataFollowsEveryChangeAndLimit() async throws {
        try await TestServer.run { server in
            func listed(_ query: String = "") async throws -> [String] {
                let accept = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
                let list = try await server.send("GET", Self.secrets + query, headers: ["accept": accept])
                let names = (list["items"]?.array ?? []).compactMap { $0["metadata"]?["name"]?.string }
                return names + (list["metadata.continue"] == nil ? [] : ["more"])
            }
            var names: [String] = []
            for name in ["b", "c", "a"] {
                #expect(try await server.send("POST", Self.secrets, #"{"metadata":{"name":"\#(name)"}}"#).status == 201)
                names.append(name)
                #expect(try await listed() == names.sorted())
                #expect(try await listed() == names.sorted(), "from the cache")
            }
            #expect(try await listed("?limit=2") == ["a", "b", "more"])
            #expect(try await listed("?limit=3") == ["a", "b", "c"])
            let deleted = try await server.send("DELETE", Self.secrets + "/b")
            #expect(deleted.status == 200)
            #expect(try await listed() == ["a", "c"])
        }
    }
}

import Testing
import Transport

/// Which watches are compressed for a client that accepts gzip.
struct WatchCompressionTests {
    @Test func onlyAStreamingListIsCompressed() async throws {
        try await TestServer.run { server in
            let watch = "/apis/rbac.authorization.k8s.io/v1/clusterroles?watch=true&timeoutSeconds=3"
            let list = watch + "&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan"
            let ordinary = try await server.send("GET", watch, headers: ["accept-encoding": "gzip"])
            #expect(ordinary.headers.first("content-encoding") == nil)
            let packed = try await server.send("GET", list, headers: ["accept-encoding": "gzip"])
            #expect(packed.headers.first("content-encoding") == "gzip")
            #expect(packed.bytes.count < ordinary.bytes.count / 4)
            let events = try packed.unpacked()
            #expect(events.starts(with: ordinary.bytes))
            #expect(String(decoding: events, as: UTF8.self).contains("k8s.io/initial-events-end"))
            // An empty stored block, as a flush leaves it, comes before the empty last block and the trailer.
            #expect(Array(packed.bytes.dropLast(8).suffix(6)) == [0x00, 0x00, 0xFF, 0xFF, 0x03, 0x00])
        }
    }
}

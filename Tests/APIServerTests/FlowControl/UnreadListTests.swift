import APIServer
import Documents
import Foundation
import KubernetesAPI
import Logging
import NIOCore
import Store
import TestSupport
import Testing
import Transport
import TransportTestSupport
import Wire

/// Clients that ask for long lists and do not read them.
@Suite(.timeLimit(.minutes(2))) struct UnreadListTests {
    private static let path = "/api/v1/namespaces/default/configmaps"
    private static let list = HTTPRequestHead(method: "GET", path: Self.path)
    private static let objectCount = 150

    /// Puts 12 MB into the store, of which no socket holds more than a part.
    private static func fill(_ store: MemoryStore) async throws {
        for number in 0..<Self.objectCount {
            let object = CoreV1.ConfigMap {
                $0.metadata.name = "m\(number)"
                $0.metadata.namespace = "default"
                $0.data = ["k": String(decoding: [UInt8](repeating: UInt8(ascii: "x"), count: 80_000), as: UTF8.self)]
            }
            let key = Array("/registry/configmaps/default/m\(number)".utf8)
            _ = try await store.put(key, ObjectEnvelope(object.underlying).bytes())
        }
    }

    @Test func aListKeepsItsSeatUntilItIsRead() async throws {
        try await FlowControlTests.run(seats: 1, timeout: .seconds(60)) { server, joe in
            try await Self.fill(server.store)
            let unread = try await joe.execute(Self.list, timeout: .seconds(60))
            async let next = TestServer.send(joe, "GET", "/api/v1/secrets")
            try await eventually {
                try await server.send("GET", "/metrics").text.contains(
                    #"apiserver_flowcontrol_current_inqueue_requests{priority_level="global-default"} 1"#
                )
            }
            #expect(try await unread.body.collect(upTo: 64 << 20).readableBytes > Self.objectCount * 80_000)
            #expect(try await next.status == 200)
        }
    }

    @Test func whoDoesNotReadLosesTheSeat() async throws {
        try await FlowControlTests.run(seats: 1, timeout: .seconds(60), stallTimeout: .milliseconds(400)) {
            server,
            joe in
            try await Self.fill(server.store)
            let greedy = try TestServer.client(server.port, server.authority, user: "greedy", groups: ["readers"])
            let unread = try await greedy.execute(Self.list, timeout: .seconds(60))
            #expect(try await TestServer.send(joe, "GET", "/api/v1/secrets").status == 200)
            await #expect(throws: TransportError.self) { _ = try await unread.body.collect(upTo: 64 << 20) }
            await greedy.shutdown()
        }
    }

    /// A watch has no seat, but what it is sent takes memory, too.
    @Test func aWatchThatNobodyReadsEnds() async throws {
        try await TestServer.run {
            $0.limits.stallTimeout = .milliseconds(400)
        } _: { server in
            try await Self.fill(server.store)
            let head = HTTPRequestHead(method: "GET", path: Self.path + "?watch=true")
            let unread = try await server.admin.execute(head)
            try await eventually {
                let metrics = try await server.send("GET", "/metrics").text
                return !metrics.split(separator: "\n").contains { line in
                    line.hasPrefix("apiserver_longrunning_requests{") && line.contains(#"resource="configmaps""#)
                        && !line.hasSuffix(" 0")
                }
            }
            await #expect(throws: TransportError.self) { while try await unread.body.next() != nil {} }
        }
    }

    /// Three hundred lists that nobody reads, beside a client that does.
    @Test func manyThatDoNotReadHoldUpNobody() async throws {
        try await TestServer.run { server in
            try await Self.fill(server.store)
            var options = HTTPClientOptions()
            options.streamWindowBytes = 1_000
            let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
            let tls = try server.authority.clientTLS("admin", groups: ["system:masters"])
            let endpoint = HTTPEndpoint.tcp(host: "127.0.0.1", port: server.port)
            let greedy = try HTTPClient(endpoint: endpoint, tls: tls, options: options, logger: logger)
            let before = try ResidentMemory.bytes()
            try await withThrowingTaskGroup(of: HTTPClientResponse.self) { group in
                for _ in 0..<300 { group.addTask { try await greedy.execute(Self.list, timeout: .seconds(60)) } }
                var unread: [HTTPClientResponse] = []
                for try await response in group { unread.append(response) }
                #expect(unread.allSatisfy { $0.status == 200 })
                // Whole, they would be 3.6 GB.
                let held = try ResidentMemory.bytes() - before
                #expect(held < 400 << 20, "\(held >> 20) MiB")
                let whole = try await server.send("GET", Self.path)
                #expect(whole["items"]?.array?.count == Self.objectCount)
                #expect(try await server.send("GET", "/livez").text == "ok")
            }
            await greedy.shutdown()
        }
    }
}

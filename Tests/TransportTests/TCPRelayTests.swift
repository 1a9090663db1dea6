import NIOCore
import Testing
import Transport

struct TCPRelayTests {
    private static let answerBytes = 8 << 20

    @Test(.timeLimit(.minutes(5))) func passesOverADeadServerAndClosesWhenTold() async throws {
        try await TestServer.run { request, response in
            try await response.respond(status: 200, body: ByteBuffer(repeating: 7, count: Self.answerBytes))
        } _: { endpoint in
            guard case .tcp(let host, let port) = endpoint else { throw CancellationError() }
            let dead = TCPRelay.Target(host: host, port: 1)
            let alive = TCPRelay.Target(host: host, port: port)
            let relay = TCPRelay(logger: TestServer.logger) { _ in [dead, alive] }
            let (ports, bound) = AsyncStream.makeStream(of: Int.self)
            async let _: Void = relay.run(host: host, port: 0) { bound.yield($0) }
            let client = try TestServer.client(.tcp(host: host, port: try #require(await ports.first { _ in true })))
            let head = HTTPRequestHead(method: "GET", path: "/")
            let whole = try await client.execute(head).body.collect(upTo: Self.answerBytes)
            #expect(whole == ByteBuffer(repeating: 7, count: Self.answerBytes))
            #expect(relay.connected == [alive])

            // More than the flow-control window is still to come.
            let unread = try await client.execute(head)
            relay.disconnect(from: alive)
            await #expect(throws: TransportError.self) { try await unread.body.collect(upTo: Self.answerBytes) }
            await client.shutdown()
        }
    }
}

import Dispatch
import NIOCore
import Synchronization
import Testing

@testable import Transport

/// Names whose lookup never ends, as with a name server that is out of reach.
struct NameLookupTests {
    /// Lookups of `stuck…` block until the test ends; all else is this machine.
    private final class Names: Sendable {
        private let end = DispatchSemaphore(value: 0)
        private let asked = Mutex<[String]>([])

        var askedFor: [String] { self.asked.withLock { $0 }.sorted() }

        func lookups() -> NameLookups {
            NameLookups { host in
                self.asked.withLock { $0.append(host) }
                if host.hasPrefix("stuck") {
                    self.end.wait()
                    self.end.signal()
                }
                return [try SocketAddress(ipAddress: "127.0.0.1", port: 0)]
            }
        }

        func release() { self.end.signal() }
    }

    @Test func connectionsDoNotWaitBehindLookupsThatHang() async throws {
        let names = Names()
        defer { names.release() }
        let lookups = names.lookups()
        try await TestServer.run { _, writer in
            try await writer.respond(status: 200, body: ByteBuffer(string: "here"))
        } _: { endpoint in
            guard case .tcp(_, let port) = endpoint else {
                Issue.record("\(endpoint) is not a TCP endpoint")
                return
            }
            // More than there are event loops, and the same name twice.
            let loop = TransportLoops.shared.next()
            let stuck = (0..<8).map { lookups.addresses(of: "stuck\($0 / 2).example", on: loop) }
            for host in ["127.0.0.1", "registry.example"] {
                let client = try TestServer.client(.tcp(host: host, port: port)) { $0.lookups = lookups }
                let response = try await client.execute(HTTPRequestHead(method: "GET", path: "/"))
                #expect(try await response.text() == "here")
                await client.shutdown()
            }
            names.release()
            for answer in stuck { #expect(try await answer.get().count == 1) }
        }
        // An address is nobody's name, and a name is asked for once.
        #expect(names.askedFor == ["registry.example"] + (0..<4).map { "stuck\($0).example" })
    }

    @Test func tooManyLookupsAreRefusedRatherThanQueued() async throws {
        let names = Names()
        defer { names.release() }
        let lookups = names.lookups()
        let loop = TransportLoops.shared.next()
        let stuck = (0..<64).map { lookups.addresses(of: "stuck\($0).example", on: loop) }
        await #expect(throws: TransportError.self) {
            try await lookups.addresses(of: "one-more.example", on: loop).get()
        }
        names.release()
        for answer in stuck { _ = try await answer.get() }
        #expect(try await lookups.addresses(of: "one-more.example", on: loop).get().count == 1)
    }

    @Test func theSystemKnowsItself() throws {
        #expect(try SystemLookup.addresses(of: "localhost").contains { $0.ipAddress == "127.0.0.1" })
    }
}

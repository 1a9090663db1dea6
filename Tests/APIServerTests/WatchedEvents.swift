import Documents
import NIOCore
import Testing
import Transport

/// Reads the events of a JSON watch one by one.
struct WatchedEvents: ~Copyable {
    private var body: HTTPBody.AsyncIterator
    private var rest: [UInt8] = []

    init(_ server: TestServer, _ path: String, accept: String = "application/json") async throws {
        let head = HTTPRequestHead(method: "GET", path: path, headers: ["accept": accept])
        let response = try await server.admin.execute(head, timeout: .seconds(180))
        #expect(response.status == 200)
        self.body = response.body.makeAsyncIterator()
    }

    mutating func next() async throws -> JSONValue {
        guard let event = try await self.nextOrEnd() else { throw TestFailure("the watch ended") }
        return event
    }

    /// Nil when the server has ended the watch in good order.
    mutating func nextOrEnd() async throws -> JSONValue? {
        while true {
            if let end = self.rest.firstIndex(of: UInt8(ascii: "\n")) {
                let line = Array(self.rest[..<end])
                self.rest.removeSubrange(...end)
                return try JSONParser.parse(line)
            }
            guard let chunk = try await self.body.next() else { return nil }
            self.rest += Array(chunk.readableBytesView)
        }
    }
}

import Documents
import KubernetesAPI
import NIOCore
import Synchronization
import Testing

@testable import KubernetesClient

/// Answers in JSON, for kinds that only the server knows.
struct JSONRequestTests {
    /// Answers everything with the same pieces.
    private struct Server: APITransport {
        var status = 200
        var pieces: [String]

        func send(_ request: APIRequest) async throws -> APIResponse {
            let rest = Rest(self.pieces)
            let body = APIBody { rest.next() }
            return APIResponse(status: self.status, contentType: request.accept ?? "", body: body)
        }
    }

    private final class Rest: Sendable {
        private let pieces: Mutex<[String]>

        init(_ pieces: [String]) { self.pieces = Mutex(pieces) }

        func next() -> ByteBuffer? {
            self.pieces.withLock { $0.isEmpty ? nil : ByteBuffer(string: $0.removeFirst()) }
        }
    }

    private func events(_ pieces: [String]) async throws -> [JSONValue] {
        let client = KubernetesClient(transport: Server(pieces: pieces))
        var events: [JSONValue] = []
        for try await event in try await client.jsonEvents(APIRequest(path: "/watch")) { events.append(event) }
        return events
    }

    @Test func eventsAreLinesHoweverTheyArrive() async throws {
        let text = ["ADDED", "MODIFIED"].map { "{\"type\":\"\($0)\"}\n" }.joined()
        let expected: [JSONValue] = [["type": "ADDED"], ["type": "MODIFIED"]]
        #expect(try await self.events([text]) == expected)
        #expect(try await self.events(text.map(String.init)) == expected)
    }

    @Test func aWatchThatTheServerGivesUpThrows() async throws {
        let status = #"{"kind":"Status","status":"Failure","reason":"Expired","code":410}"#
        let error = await #expect(throws: StatusError.self) {
            try await self.events(["{\"type\":\"ERROR\",\"object\":\(status)}\n"])
        }
        #expect(error?.isExpired == true)
    }

    @Test func rejectionsAreStatuses() async throws {
        let status = #"{"kind":"Status","status":"Failure","reason":"NotFound","message":"gone","code":404}"#
        let client = KubernetesClient(transport: Server(status: 404, pieces: [status]))
        let error = await #expect(throws: StatusError.self) { try await client.json(APIRequest(path: "/apis")) }
        #expect(error?.message == "gone")
    }

    @Test(arguments: [
        (#"299 - "v1 ComponentStatus is deprecated in v1.19+""#, "v1 ComponentStatus is deprecated in v1.19+"),
        (#"299 - "a \"b\" \\ c""#, #"a "b" \ c"#), (#"299 - """#, ""), ("299 -", nil), (#"299 - "open"#, nil),
    ])
    func warningsAreRead(header: String, text: String?) {
        #expect(HTTPAPITransport.warning(header) == text)
    }
}

import Core
import Documents
import KubernetesAPI
import KubernetesClient
import NIOCore
import Synchronization
import Testing

struct ObjectFeedTests {
    /// Gives its answers in turn, and notes the version that each request began at.
    private final class Server: APITransport {
        let answers: Mutex<[String]>
        let versions = Mutex<[String]>([])

        init(_ answers: [String]) { self.answers = Mutex(answers) }

        func send(_ request: APIRequest) async throws -> APIResponse {
            let version = request.query.first { $0.name == "resourceVersion" }?.value ?? "list"
            self.versions.withLock { $0.append(version) }
            guard let answer = self.answers.withLock({ $0.isEmpty ? nil : $0.removeFirst() }) else {
                throw ClientError(.malformedResponse, "no answer is left")
            }
            let body = APIBody(ByteBuffer(string: answer + "\n"))
            return APIResponse(status: 200, contentType: "application/json", body: body)
        }

        var feed: ObjectFeed<String> {
            let resource = GroupVersionResource(group: "example.com", version: "v1", resource: "things")
            return ObjectFeed(of: resource, client: KubernetesClient(transport: self)) { $0["name"]?.string ?? "" }
        }
    }

    @Test func aWatchIsResumedAndLostHistoryIsListed() async throws {
        let server = Server([
            #"{"type":"ADDED","object":{"name":"a","metadata":{"resourceVersion":"2"}}}"#,
            #"{"type":"ERROR","object":{"kind":"Status","status":"Failure","reason":"Expired","code":410}}"#,
            #"{"metadata":{"resourceVersion":"7"},"items":[{"name":"b"}]}"#,
            #"{"type":"DELETED","object":{"name":"b","metadata":{"resourceVersion":"8"}}}"#,
        ])
        var seen: [[String]] = []
        try await server.feed.wait(from: "1", clock: SystemWallClock()) { change in
            seen.append(change.present)
            return change.present.isEmpty
        }
        let versions = server.versions.withLock { $0 }
        #expect(seen == [["a"], ["b"], []])
        #expect(versions == ["1", "2", "list", "7"])
    }

    @Test func aWaitEndsWithAnyOtherFailure() async {
        await #expect(throws: ClientError.self) {
            try await Server([]).feed.wait(clock: SystemWallClock()) { _ in false }
        }
    }
}

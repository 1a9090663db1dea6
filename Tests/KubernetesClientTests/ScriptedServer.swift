import KubernetesClient
import Logs
import NIOCore
import Synchronization

/// Gives its answers in turn, and notes the version that each request began at.
final class ScriptedServer: APITransport {
    private let answers: Mutex<[Result<APIResponse, any Error>]>
    private let seen = Mutex<[String]>([])

    var versions: [String] { self.seen.withLock { $0 } }

    init(_ answers: [Result<APIResponse, any Error>]) { self.answers = Mutex(answers) }

    func send(_ request: APIRequest) async throws -> APIResponse {
        self.seen.withLock { $0.append(request.query.first { $0.name == "resourceVersion" }?.value ?? "list") }
        guard let answer = self.answers.withLock({ $0.isEmpty ? nil : $0.removeFirst() }) else {
            throw ClientError(.malformedResponse, "no answer is left")
        }
        return try answer.get()
    }
}

extension Result<APIResponse, any Error> {
    static var expired: Self {
        .event("ERROR", #"{"apiVersion":"v1","kind":"Status","status":"Failure","reason":"Expired","code":410}"#)
    }

    static func status(_ code: Int, _ body: String = "", retryAfter: Duration? = nil) -> Self {
        var response = APIResponse(
            status: code,
            contentType: "application/json",
            body: APIBody(ByteBuffer(string: body))
        )
        response.retryAfter = retryAfter
        return .success(response)
    }

    static func list(at version: Int, _ items: String...) -> Self {
        .status(200, #"{"metadata":{"resourceVersion":"\#(version)"},"items":[\#(items.joined(separator: ","))]}"#)
    }

    static func event(_ type: String, _ object: String) -> Self {
        .status(200, #"{"type":"\#(type)","object":\#(object)}\#n"#)
    }
}

struct Widget: CustomResource {
    struct Spec: Codable { var size: Int }

    static let group = "example.com"

    var metadata: MetaV1.ObjectMeta
    var spec: Spec

    static func json(_ name: String, at version: Int, uid: String = "1", size: String = "1") -> String {
        """
        {"apiVersion":"example.com/v1","kind":"Widget","spec":{"size":\(size)},\
        "metadata":{"name":"\(name)","uid":"\(uid)","resourceVersion":"\(version)"}}
        """
    }
}

/// The lines of a logger.
final class CapturedLog: Sendable {
    private let bytes = Mutex<[UInt8]>([])

    var text: String { String(decoding: self.bytes.withLock { $0 }, as: UTF8.self) }
    var logger: Logger {
        LogSink(write: { line in self.bytes.withLock { $0 += line } }).logger(component: "test", level: .info)
    }
}

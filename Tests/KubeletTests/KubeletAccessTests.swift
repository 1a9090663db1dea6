import Core
import KubernetesAPI
import KubernetesClient
import Logging
import NIOCore
import Synchronization
import Testing
import Transport
import Wire

@testable import Kubelet

/// Who may ask the kubelet's server.
struct KubeletAccessTests {
    /// An API server that knows one token and lets its user read metrics.
    private final class Reviewer: APITransport {
        let asked = Mutex<[String]>([])
        let isBroken: Bool

        init(isBroken: Bool = false) { self.isBroken = isBroken }

        func send(_ request: APIRequest) async throws -> APIResponse {
            if self.isBroken { throw TransportError(.connectFailed, "review") }
            let envelope = try ObjectEnvelope(Array(request.body.map { Array($0.readableBytesView) } ?? []))
            let answer: Message
            if envelope.kind == "TokenReview" {
                var review = try AuthenticationV1.TokenReview(protobuf: envelope.raw)
                self.asked.withLock { $0.append("token \(review.spec.token)") }
                review.status.authenticated = review.spec.token == "good"
                review.status.user.username = "system:serviceaccount:default:reader"
                review.status.user.groups = ["system:serviceaccounts"]
                answer = review.underlying
            } else {
                var review = try AuthorizationV1.SubjectAccessReview(protobuf: envelope.raw)
                let asked = review.spec.resourceAttributes ?? AuthorizationV1.ResourceAttributes()
                self.asked.withLock {
                    $0.append("\(review.spec.user) \(asked.verb) \(asked.resource)/\(asked.subresource) \(asked.name)")
                }
                review.status.allowed = ["metrics", "pods"].contains(asked.subresource)
                answer = review.underlying
            }
            return APIResponse(
                status: 201,
                contentType: "application/vnd.kubernetes.protobuf",
                body: APIBody(ByteBuffer(bytes: ObjectEnvelope(answer).bytes()))
            )
        }
    }

    private final class Clock: WallClock {
        let time = Mutex(Instant(nanosecondsSinceEpoch: 0))
        func now() -> Instant { self.time.withLock { $0 } }
        func advance(_ duration: Duration) { self.time.withLock { $0 = $0 + duration } }
    }

    private let reviewer = Reviewer()
    private let clock = Clock()

    private func access(
        _ reviewer: Reviewer,
        _ change: (inout Kubelet.AccessOptions) -> Void = { _ in }
    ) -> KubeletAccess {
        var options = Kubelet.AccessOptions()
        change(&options)
        return KubeletAccess(
            nodeName: "n",
            options: options,
            client: KubernetesClient(transport: reviewer),
            clock: self.clock,
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        )
    }

    private func request(_ path: String, _ method: String = "GET", token: String? = "good") -> HTTPServerRequest {
        var head = HTTPRequestHead(method: method, path: path)
        if let token { head.headers.append("authorization", "Bearer \(token)") }
        return HTTPServerRequest(head: head)
    }

    @Test func answersAreKept() async {
        let access = self.access(self.reviewer)
        #expect(await access.decide(self.request("/metrics/cadvisor")) == .allowed)
        #expect(await access.decide(self.request("/metrics")) == .allowed)
        let first = ["token good", "system:serviceaccount:default:reader get nodes/metrics n"]
        #expect(self.reviewer.asked.withLock { $0 } == first)
        self.clock.advance(.seconds(121))
        #expect(await access.decide(self.request("/metrics")) == .allowed)
        #expect(self.reviewer.asked.withLock { $0 } == first + ["token good"])
        self.clock.advance(.seconds(300))
        #expect(await access.decide(self.request("/metrics")) == .allowed)
        #expect(self.reviewer.asked.withLock { $0 } == first + ["token good"] + first)
    }

    @Test func othersAreRefused() async {
        let access = self.access(self.reviewer)
        #expect(await access.decide(self.request("/metrics", token: nil)) == .unauthorized)
        #expect(await access.decide(self.request("/metrics", token: "bad")) == .unauthorized)
        let text =
            "Forbidden (user=system:serviceaccount:default:reader, verb=create, resource=nodes, "
            + "subresource(s)=[proxy])\n"
        #expect(await access.decide(self.request("/run/default/p/c", "POST")) == .forbidden(text))
        let broken = self.access(Reviewer(isBroken: true)) { $0.allowsAnonymous = true }
        #expect(await broken.decide(self.request("/metrics")) == .unauthorized)
        let failure = "Authorization error (user=system:anonymous, verb=get, resource=nodes, subresource=stats)"
        #expect(await broken.decide(self.request("/stats/summary", token: nil)) == .failed(failure))
    }

    @Test func proxyIsOnlyAskedForAfterThePagesOwnSubresource() async {
        let access = self.access(self.reviewer)
        let user = "system:serviceaccount:default:reader"
        #expect(await access.decide(self.request("/pods")) == .allowed)
        let text = "Forbidden (user=\(user), verb=get, resource=nodes, subresource(s)=[configz proxy])\n"
        #expect(await access.decide(self.request("/configz")) == .forbidden(text))
        let wanted = ["pods", "configz", "proxy"].map { "\(user) get nodes/\($0) n" }
        #expect(self.reviewer.asked.withLock { $0 } == ["token good"] + wanted)
    }

    @Test func reviewsCanBeDoneWithout() async {
        let open = self.access(self.reviewer) {
            $0.authorization = .alwaysAllow
            $0.allowsAnonymous = true
            $0.reviewsTokens = false
        }
        #expect(await open.decide(self.request("/pods", token: nil)) == .allowed)
        #expect(await open.decide(self.request("/pods")) == .unauthorized)
        #expect(self.reviewer.asked.withLock { $0 }.isEmpty)
    }

    @Test(arguments: [
        ("GET", "/stats/summary", "get", "stats"), ("GET", "/metrics/probes?a=b", "get", "metrics"),
        ("GET", "/logs/", "get", "log"), ("POST", "/exec/a/b/c", "create", "proxy"),
        ("GET", "/containerLogs/a/b/c", "get", "proxy"), ("PUT", "/metricsx", "update", "proxy"),
        ("DELETE", "/", "delete", "proxy"), ("POST", "/checkpoint/a/b/c", "create", "checkpoint"),
        ("GET", "/healthz/ping", "get", "healthz proxy"), ("GET", "/statusz", "get", "statusz"),
        ("GET", "/flagz", "get", "configz"),
    ])
    func requestsAreOfTheNode(method: String, path: String, verb: String, subresource: String) {
        let attributes = RequestAttributes(method: method, path: path)
        #expect(attributes.verb == verb)
        #expect(attributes.subresources.joined(separator: " ") == subresource)
    }
}

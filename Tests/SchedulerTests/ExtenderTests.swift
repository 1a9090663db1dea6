import Documents
import KubernetesAPI
import Logging
import NIOCore
import Testing
import Transport
import Wire

@testable import Scheduler

/// Calls an extender over HTTP, whose verbs say how it answers.
struct ExtenderTests {
    private static let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
    private static let pod = ScheduledPod(
        CoreV1.Pod {
            $0.metadata.name = "p"
            $0.metadata.uid = "uid"
        }
    )
    private static let nodes = ["n1", "n2", "n3"].map { name in CoreV1.Node { $0.metadata.name = name } }

    private struct Server: HTTPHandler {
        func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
            let bytes = (try? await request.body.collect(upTo: 1 << 20)).map { Array($0.readableBytesView) } ?? []
            let json = (try? JSONParser.parse(bytes)) ?? .null
            var answer: JSONValue?
            switch request.head.path {
            case "/x/not-first":
                let items = JSONValue.array(Array(json["Nodes"]?["items"]?.array?.dropFirst() ?? []))
                answer = ["nodes": ["items": items], "FailedNodes": ["n1": "too old"]]
            case "/x/names": answer = ["NodeNames": json["NodeNames"] ?? .null]
            case "/x/invent": answer = ["Nodes": ["items": [["metadata": ["name": "unasked"]]]]]
            case "/x/list": answer = [1]
            case "/x/like-n3": answer = [["Host": "n3", "Score": 7]]
            case "/x/only-n2":
                answer = ["NodeNameToMetaVictims": ["n2": json["NodeNameToMetaVictims"]?["n2"] ?? .null]]
            case "/x/echo": answer = ["Error": .string(json.text)]
            case "/x/hang":
                for await _ in AsyncStream<Void>(Void.self, { _ in }) {}
            default: break
            }
            try? await response.respond(
                // Most extenders know no other version.
                status: answer == nil || request.version == .http2 ? 404 : 200,
                headers: [:],
                body: ByteBuffer(bytes: answer?.encoded ?? [])
            )
        }
    }

    /// - Parameter extenders: the fields of each, beside its URL.
    private func with(_ extenders: String..., body: (Extenders) async throws -> Void) async throws {
        let server = try HTTPServer(
            addresses: [.tcp(host: "127.0.0.1", port: 0)],
            tls: nil,
            limits: HTTPLimits(),
            logger: Self.logger,
            handler: Server()
        )
        guard case .tcp(_, let port) = try await server.bind().first else {
            throw ExtenderError(description: "no port")
        }
        let list = extenders.map { "\n- {urlPrefix: 'http://127.0.0.1:\(port)/x', \($0)}" }.joined()
        let settings = try SchedulerSettings(fields: "extenders:\(list)")
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await server.run() }
            defer { group.cancelAll() }
            try await Extenders.with(settings.extenders, logger: Self.logger, body)
        }
    }

    @Test func eachFiltersWhatTheOneBeforeHasLeft() async throws {
        let patient = "httpTimeout: 1m"
        try await self.with(
            "filterVerb: not-first, prioritizeVerb: missing, weight: 1, \(patient)",
            "filterVerb: hang, httpTimeout: 10ms, ignorable: true",
            "filterVerb: names, nodeCacheCapable: true, prioritizeVerb: like-n3, weight: 2, \(patient)"
        ) { extenders in
            let verdict = try await extenders.judge(Self.nodes, for: Self.pod)
            #expect(verdict.feasible == ["n2", "n3"])
            #expect(verdict.rejections == ["n1": Rejection("too old", isFinal: false)])
            #expect(verdict.scores == ["n3": 140])
        }
    }

    @Test(arguments: [
        ("hang, httpTimeout: 10ms", "Post \"http://"), ("missing, httpTimeout: 1m", "failed missing with"),
        ("invent, httpTimeout: 1m", "extender \"http://"), ("list, httpTimeout: 1m", "the extender's answer"),
    ])
    func aFailureIsThePodsError(verb: String, start: String) async throws {
        try await self.with("filterVerb: \(verb)") { extenders in
            let error = await #expect(throws: ExtenderError.self) {
                try await extenders.judge(Self.nodes, for: Self.pod)
            }
            #expect(error?.description.prefix(start.count) == start[...])
        }
    }

    @Test func preemptionAndBindingGoThroughIt() async throws {
        try await self.with("preemptVerb: only-n2, bindVerb: echo, nodeCacheCapable: true, httpTimeout: 1m") {
            extenders in
            let all = ["n1", "n2"].map { PreemptionCandidate(node: $0, victims: [Self.pod], violations: 0) }
            let vetted = await extenders.vetted(.init(reasons: "", preemption: .candidates(all)), for: Self.pod)
            let left = if case .candidates(let left) = vetted.preemption { left.map(\.node) } else { [String]() }
            #expect(left == ["n2"])
            let error = await #expect(throws: ExtenderError.self) { try await extenders.bind(Self.pod, to: "n2") }
            #expect(error?.description == #"{"PodName":"p","PodNamespace":"","PodUID":"uid","Node":"n2"}"#)
        }
    }
}

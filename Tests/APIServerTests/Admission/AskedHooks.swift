import Core
import Documents
import Identity
import Synchronization
import TestSupport
import Testing
import Transport

/// Webhooks by their paths, with what each was asked and what each answers.
final class AskedHooks: Sendable {
    /// What a hook makes of a request: members of the response beside `uid` and `allowed`.
    typealias Answer = @Sendable (_ request: JSONValue) -> [(String, JSONValue)]

    let url: String
    let bundle: String
    private let asked = Mutex<[(path: String, request: JSONValue)]>([])
    private let answers: [String: Answer]

    private init(_ url: String, _ bundle: String, _ answers: [String: Answer]) {
        self.url = url
        self.bundle = bundle
        self.answers = answers
    }

    /// Runs `body` beside a server of hooks; one that has no answer of its own allows everything.
    static func run(
        names: [String] = [],
        _ answers: [String: Answer] = [:],
        _ body: (AskedHooks) async throws -> Void
    ) async throws {
        let authority = try CertificateAuthority(commonName: "hooks", now: SystemWallClock().now())
        let running = Mutex<AskedHooks?>(nil)
        try await WebhookServer.run(authority, names: names) { path, body in
            running.withLock { $0 }?.answer(String(path.prefix { $0 != "?" }), body)
        } _: { url in
            let bundle = Base64.encode(Array(authority.certificatePEM.utf8))
            let hooks = AskedHooks(url, bundle, answers)
            running.withLock { $0 = hooks }
            try await body(hooks)
        }
    }

    private func answer(_ path: String, _ body: JSONValue) -> JSONValue {
        let request = body["request"] ?? .null
        self.asked.withLock { $0.append((path, request)) }
        let more = self.answers[path]?(request) ?? []
        var response = JSONObject([("uid", request["uid"] ?? .null), ("allowed", true)])
        for (name, value) in more { response[name] = value }
        return [
            "apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": .object(response),
        ]
    }

    /// What was asked since the last look, in its order.
    func take() -> [(path: String, request: JSONValue)] {
        self.asked.withLock { asked in
            defer { asked = [] }
            return asked
        }
    }

    /// The entry of a webhook configuration.
    /// - Parameter more: further members, each with a comma before it.
    func entry(_ path: String, resources: String, group: String = "", version: String = "*", _ more: String = "")
        -> String
    {
        """
        {"name":"\(path.dropFirst()).example.com","clientConfig":{"url":"\(self.url)\(path)",
        "caBundle":"\(self.bundle)"},
        "rules":[{"operations":["*"],"apiGroups":["\(group)"],
        "apiVersions":["\(version)"],"resources":[\(resources)]}],
        "sideEffects":"None","admissionReviewVersions":["v1"]\(more)}
        """
    }

    /// A response that changes the object by these operations (RFC 6902).
    static func patch(_ operations: JSONValue) -> [(String, JSONValue)] {
        [("patchType", "JSONPatch"), ("patch", .string(Base64.encode(Array(operations.text.utf8))))]
    }
}

extension TestServer {
    /// Makes a webhook configuration.
    func install(_ plural: String, _ name: String, _ entries: [String]) async throws {
        let body = #"{"metadata":{"name":"\#(name)"},"webhooks":[\#(entries.joined(separator: ","))]}"#
        try await self.make("/apis/admissionregistration.k8s.io/v1/\(plural)", body)
    }

    /// Waits until a hook is asked about a write that changes nothing.
    func wait(for hooks: AskedHooks, _ write: () async throws -> Void) async throws {
        try await eventually {
            try await write()
            return !hooks.take().isEmpty
        }
    }
}

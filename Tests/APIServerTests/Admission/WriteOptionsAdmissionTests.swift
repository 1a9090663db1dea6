import APIServer
import Documents
import Testing
import Transport

/// What webhooks and policies are told of the options of a write.
struct WriteOptionsAdmissionTests {
    private static let core = "/api/v1/namespaces/default/"

    private static func options(_ kind: String, _ more: JSONValue = [:]) -> JSONValue {
        let members: [(String, JSONValue)] = [("kind", .string(kind)), ("apiVersion", "meta.k8s.io/v1")]
        return .object(JSONObject(members + (more.object ?? JSONObject()).map { ($0.key, $0.value) }))
    }

    @Test func hooksSeeTheOptionsOfTheClient() async throws {
        try await AskedHooks.run { hooks in
            try await TestServer.run { server in
                try await server.make(Self.core + "serviceaccounts", #"{"metadata":{"name":"default"}}"#)
                let entry = hooks.entry("/all", resources: #""configmaps","pods""#)
                try await server.install("validatingwebhookconfigurations", "h", [entry])
                let map = #"{"metadata":{"name":"a"}}"#
                try await server.wait(for: hooks) {
                    _ = try await server.send("POST", Self.core + "configmaps?dryRun=All", map)
                }
                func ask(_ method: String, _ path: String, _ body: String? = nil) async throws -> JSONValue? {
                    let merge: HTTPHeaders = ["content-type": "application/merge-patch+json"]
                    let headers = method == "PATCH" ? merge : [:]
                    let answer = try await server.send(method, Self.core + path, body, headers: headers)
                    #expect((200..<300).contains(answer.status), "\(answer.text)")
                    return hooks.take().first?.request["options"]
                }
                let made = try await ask("POST", "configmaps?fieldManager=me&fieldValidation=Strict", map)
                #expect(made == Self.options("CreateOptions", ["fieldManager": "me", "fieldValidation": "Strict"]))
                let patched = try await ask("PATCH", "configmaps/a?dryRun=All", #"{"data":{"k":"v"}}"#)
                #expect(patched == Self.options("UpdateOptions", ["dryRun": ["All"]]))
                let gone = try await ask("DELETE", "configmaps/a?propagationPolicy=Background")
                #expect(gone == Self.options("DeleteOptions", ["propagationPolicy": "Background"]))
                let pod = #"{"metadata":{"name":"p"},"spec":{"nodeName":"n","containers":[{"name":"c","image":"i"}]}}"#
                #expect(try await ask("POST", "pods", pod) == Self.options("CreateOptions"))
                let ended = try await ask("DELETE", "pods/p")
                #expect(ended == Self.options("DeleteOptions", ["gracePeriodSeconds": 30]))
                // A pod that is going already is no matter for anybody.
                #expect(try await ask("DELETE", "pods/p") == nil)
            }
        }
    }
}

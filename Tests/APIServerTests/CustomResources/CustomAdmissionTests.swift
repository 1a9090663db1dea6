import Core
import Documents
import Identity
import Synchronization
import TestSupport
import Testing
import Transport

/// Webhooks and policies on custom resources, and when these are first served.
struct CustomAdmissionTests {
    private let tabs = CustomDefinition.tabs
    private static let group = "/apis/admissionregistration.k8s.io/v1"
    private static let rules = """
        [{"operations":["CREATE","UPDATE","DELETE"],"apiGroups":["stable.example.com"],"apiVersions":["v1"],
         "resources":["crontabs"]}]
        """

    private func install(_ server: TestServer, _ plural: String, _ body: String) async throws {
        let answer = try await server.send("POST", "\(Self.group)/\(plural)", body)
        #expect(answer.status == 201, "\(answer.text)")
    }

    private func create(_ server: TestServer, _ name: String, _ spec: String) async throws -> TestResponse {
        try await server.send("POST", self.tabs, CustomDefinition.object(name, spec: spec))
    }

    private func configuration(_ kind: String, _ url: String, _ authority: CertificateAuthority) -> String {
        """
        {"metadata":{"name":"\(kind)"},"webhooks":[{"name":"\(kind).example.com","sideEffects":"None",
         "admissionReviewVersions":["v1"],"rules":\(Self.rules),"clientConfig":{"url":"\(url)/\(kind)","caBundle":
         "\(Base64.encode(Array(authority.certificatePEM.utf8)))"}}]}
        """
    }

    /// One webhook sets a field and one that the schema does not know; another sees the first with the defaults of the
    /// schema, and refuses by it.
    @Test func webhooksSeeAndChangeThem() async throws {
        try await TestServer.run { server in
            let asked = Mutex<[JSONValue]>([])
            try await WebhookServer.run(server.authority) { path, body in
                let request = body["request"]
                var response: [(String, JSONValue)] = [("uid", request?["uid"] ?? ""), ("allowed", true)]
                if path.hasPrefix("/mutate") {
                    let patch =
                        #"[{"op":"add","path":"/spec/image","value":"of-the-hook"},"#
                        + #"{"op":"add","path":"/spec/unknown","value":1}]"#
                    if request?["operation"] == "CREATE" {
                        response += [("patchType", "JSONPatch"), ("patch", .string(Base64.encode(Array(patch.utf8))))]
                    }
                } else {
                    asked.withLock { $0.append(request ?? .null) }
                    let isBad = request?["object"]?["spec"]?["replicas"] == 9
                    response[1] = ("allowed", .bool(!isBad))
                }
                return [
                    "apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
                    "response": .object(JSONObject(response)),
                ]
            } _: { url in
                let spec = CustomDefinition.spec.replacing(
                    #""cronSpec":{"type":"string"}"#,
                    with: #""cronSpec":{"type":"string","default":"daily"}"#
                )
                try await server.define(CustomDefinition.cronTab(spec: spec))
                for (kind, plural) in [
                    ("mutate", "mutatingwebhookconfigurations"), ("validate", "validatingwebhookconfigurations"),
                ] {
                    try await self.install(server, plural, self.configuration(kind, url, server.authority))
                }
                var count = 0
                try await eventually {
                    count += 1
                    _ = try await self.create(server, "try-\(count)", "{}")
                    return asked.withLock { $0.last?["object"]?["spec"]?["image"] == "of-the-hook" }
                }
                let made = try await self.create(server, "a", #"{"replicas":1}"#)
                #expect(made["spec"] == ["cronSpec": "daily", "image": "of-the-hook", "replicas": 1])
                let seen = asked.withLock { $0.last }
                #expect(seen?["kind"] == ["group": "stable.example.com", "version": "v1", "kind": "CronTab"])
                #expect(seen?["object"]?["spec"] == made["spec"])
                let refused = try await server.mergePatch(self.tabs + "/a", #"{"spec":{"replicas":9}}"#)
                #expect(refused.status == 400, "\(refused.text)")
                #expect(
                    refused["message"]
                        == #"admission webhook "validate.example.com" denied the request without explanation"#
                )
                #expect(try await server.send("DELETE", self.tabs + "/a").status == 200)
                let last = asked.withLock { $0.last }
                #expect(last?["operation"] == "DELETE")
                #expect(last?["oldObject"]?["metadata"]?["name"] == "a")
            }
        }
    }

    @Test func policiesJudgeThem() async throws {
        try await TestServer.run { server in
            try await server.define(CustomDefinition.cronTab())
            let policy = """
                {"metadata":{"name":"p"},"spec":{"matchConstraints":{"resourceRules":\(Self.rules)},"validations":[
                 {"expression":"request.operation == 'DELETE' || object.spec.replicas <= 5",
                  "messageExpression":"'not ' + string(object.spec.replicas)"}]}}
                """
            try await self.install(server, "validatingadmissionpolicies", policy)
            let binding = #"{"metadata":{"name":"b"},"spec":{"policyName":"p","validationActions":["Deny"]}}"#
            try await self.install(server, "validatingadmissionpolicybindings", binding)
            var count = 0
            var refused = try await self.create(server, "try-0", #"{"replicas":7}"#)
            try await eventually {
                count += 1
                refused = try await self.create(server, "try-\(count)", #"{"replicas":7}"#)
                return refused.status == 422
            }
            #expect(
                refused["message"]?.string == "crontabs.stable.example.com \"try-\(count)\" is forbidden: "
                    + "ValidatingAdmissionPolicy 'p' with binding 'b' denied request: not 7"
            )
            #expect(try await self.create(server, "good", #"{"replicas":5}"#).status == 201)
            #expect(try await server.send("DELETE", self.tabs + "/good").status == 200)
        }
    }

    /// Whoever reads that a definition is established may ask for its objects at once.
    @Test func areServedOnceTheyAreEstablished() async throws {
        try await TestServer.run { server in
            for number in 0..<10 {
                let plural = "things\(number)"
                let definition = CustomDefinition.cronTab().replacing("crontab", with: "thing\(number)")
                    .replacing("thing\(number)s", with: plural).replacing("CronTab", with: "Thing\(number)")
                    .replacing(#"["ct"]"#, with: "[]")
                let path = CustomDefinition.path + "?watch=1&fieldSelector=metadata.name%3D\(plural).stable.example.com"
                var events = try await WatchedEvents(server, path)
                #expect(try await server.send("POST", CustomDefinition.path, definition).status == 201)
                var isEstablished = false
                while !isEstablished {
                    let conditions = try await events.next()["object"]?["status"]?["conditions"]?.array ?? []
                    isEstablished = conditions.contains { $0["type"] == "Established" && $0["status"] == "True" }
                }
                let list = try await server.send("GET", "/apis/stable.example.com/v1/\(plural)")
                #expect(list.status == 200, "\(plural)")
            }
        }
    }
}

import APIRules
import Core
import Documents
import KubernetesAPI
import Testing
import Transport
import Wire

@testable import APIServer

/// What is sent to do harm is answered, and soon.
struct HostileInputTests {
    private let configMaps = "/api/v1/namespaces/default/configmaps"

    private func send(_ server: TestServer, _ body: String, _ type: String) async throws -> TestResponse {
        try await server.send("POST", self.configMaps, body, headers: ["content-type": type])
    }

    /// Nine levels of ten references each, as in "billion laughs".
    @Test func aliasesDoNotMultiply() async throws {
        try await TestServer.run { server in
            var lines = ["a0: &a0 [\(Array(repeating: "lol", count: 10).joined(separator: ","))]"]
            for level in 1...9 {
                let ten = Array(repeating: "*a\(level - 1)", count: 10).joined(separator: ",")
                lines.append("a\(level): &a\(level) [\(ten)]")
            }
            let body = lines.joined(separator: "\n") + "\nmetadata: {name: a}\n"
            // Unfolded it would have a billion elements, which nobody answers before the client gives up.
            let answer = try await self.send(server, body, "application/yaml")
            #expect(answer.status == 400, "\(answer.text)")
            #expect(answer["reason"] == "BadRequest")
        }
    }

    /// One more mark than the limit, which is harmless in itself.
    @Test func longRunsOfMarksAreRefusedWhereverTheyArrive() async throws {
        try await TestServer.run { server in
            func object(_ marks: Int) -> String {
                #"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"k":"a"#
                    + String(repeating: #"\u0301"#, count: marks) + #""}}"#
            }
            let made = try await server.send("POST", self.configMaps, object(128))
            #expect(made.status == 201)
            let requests = [
                ("PUT", "application/json"), ("PUT", "application/yaml"), ("PATCH", "application/merge-patch+json"),
                ("PATCH", "application/apply-patch+yaml"), ("DELETE", "application/json"),
            ]
            for (method, type) in requests {
                let path = self.configMaps + "/a?fieldManager=m"
                let answer = try await server.send(method, path, object(129), headers: ["content-type": type])
                #expect(answer.status == 400 && answer.text.contains("128 combining marks"), "\(method) \(type)")
            }
            #expect(try await server.send("GET", "/version?a" + String(repeating: "%CC%81", count: 129)).status == 400)
            let agent = String(repeating: "\u{301}", count: 129)
            #expect(try await server.send("GET", "/version", headers: ["user-agent": agent]).status == 400)
        }
    }

    @Test func longRunsOfMarksAreRefusedInProtobufAndInTokens() throws {
        let marks = String(repeating: "\u{301}", count: 129)
        let body = Self.enveloped(CoreV1.ConfigMap { $0.data = ["k": marks] }.underlying)
        let error = #expect(throws: StatusError.self) { try ProtobufBody.decode(body, as: CoreV1.ConfigMap.schema) }
        #expect(error?.status.message.contains("combining marks") == true)
        func token(_ name: String) -> String {
            let claims = #"{"padding":"\#(String(repeating: "x", count: 5000))","name":"\#(name)"}"#
            return ["{}", claims, "signature"].map { Base64.encodeURL(Array($0.utf8)) }.joined(separator: ".")
        }
        #expect(TokenText.isExcessive(token(marks)) && !TokenText.isExcessive(token("plain")))
    }

    @Test func deleteOptionsInProtobufAreCheckedLikeOtherBodies() async throws {
        let options = MetaV1.DeleteOptions {
            $0.propagationPolicy = .init(rawValue: String(repeating: "\u{301}", count: 129))
        }
        let body = Self.enveloped(options.underlying)
        let request = ServerRequest(
            method: "DELETE",
            target: self.configMaps + "/a",
            headers: ["content-type": "application/vnd.kubernetes.protobuf"],
            time: Instant(nanosecondsSinceEpoch: 0)
        ) { body }
        let error = await #expect(throws: StatusError.self) { try await DeletionRequest(request) }
        #expect(error?.status.message.contains("combining marks") == true)
    }

    @Test(arguments: [JSONValue.object(JSONObject()), .null]) func theObjectsInListsAreCounted(_ element: JSONValue) {
        let half = JSONValue.array(Array(repeating: element, count: 50_000))
        let numbers = JSONValue.array(Array(repeating: .integer(1), count: 100_001))
        #expect((["a": half, "b": half, "c": numbers] as JSONValue).excess == nil)
        let more: JSONValue = ["a": half, "b": half, "c": [element]]
        #expect(more.excess == "its lists have more than 100000 objects")
    }

    @Test func theObjectsInListsAreCountedInProtobuf() {
        let pod = CoreV1.Pod { $0.spec.tolerations = Array(repeating: CoreV1.Toleration(), count: 100_001) }
        let body = Self.enveloped(pod.underlying)
        let error = #expect(throws: StatusError.self) { try ProtobufBody.decode(body, as: CoreV1.Pod.schema) }
        #expect(error?.status.message.contains("more than 100000 objects") == true)
    }

    /// An envelope without a kind, whose field 2 is the object. Its length is a varint, padded to three bytes.
    private static func enveloped(_ object: Message) -> [UInt8] {
        let bytes = object.protobuf()
        let more = 128
        let length = [bytes.count & 127 | more, bytes.count >> 7 & 127 | more, bytes.count >> 14].map { UInt8($0) }
        return Array("k8s\0".utf8) + [0x12] + length + bytes
    }

    @Test func aLongKeyIsNotRepeatedForEveryValueBelowIt() async throws {
        let key = String(repeating: "k", count: 100_000)
        let many = 3000
        var parser = JSONParser(Array(#"{"\#(key)":{\#(String(repeating: #""a":1,"#, count: many))"b":1}}"#.utf8))
        _ = try parser.parse()
        #expect(parser.duplicates.count == 100 && parser.duplicates.allSatisfy { $0.utf8.count < 2000 })
        try await TestServer.run { server in
            let body = #"{"metadata":{"name":"a"},"\#(key)":[\#(String(repeating: "1,", count: many))1]}"#
            let answer = try await self.send(server, body, "application/json")
            #expect(answer.status == 400 && answer.text.contains("keys are too long"))
        }
    }

    @Test func tagDirectivesAreFewAndShort() async throws {
        try await TestServer.run { server in
            for (directives, bytes, status) in [(64, 100, 201), (65, 1, 400), (1, 129, 400)] {
                let lines = (0..<directives).map { "%TAG !t\($0)! \(String(repeating: "p", count: bytes))\n" }
                let body = lines.joined() + "---\nmetadata: {generateName: a}\n"
                let answer = try await self.send(server, body, "application/yaml")
                #expect(answer.status == status, "\(answer.text)")
            }
        }
    }

    @Test func anInvalidLabelIsNotCopiedIntoAffinityTerms() {
        var pod = CoreV1.Pod { $0.metadata.labels = ["long": String(repeating: "v", count: 64), "short": "v"] }
        let term = CoreV1.PodAffinityTerm {
            $0.labelSelector = MetaV1.LabelSelector()
            $0.matchLabelKeys = ["long", "short"]
        }
        pod.spec.affinity = CoreV1.Affinity {
            $0.podAffinity = CoreV1.PodAffinity { $0.requiredDuringSchedulingIgnoredDuringExecution = [term] }
        }
        AffinityKeys.resolve(in: &pod)
        let resolved = pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution.first
        #expect(resolved?.labelSelector?.matchExpressions.map(\.key) == ["short"])
    }

    @Test(arguments: ["application/json", "application/yaml", "application/merge-patch+json"])
    func depthIsBounded(_ type: String) async throws {
        try await TestServer.run { server in
            let levels = 200_000
            let deep = String(repeating: #"{"a":"#, count: levels) + "1" + String(repeating: "}", count: levels)
            let method = type.hasPrefix("application/merge") ? "PATCH" : "POST"
            let path = method == "PATCH" ? self.configMaps + "/a" : self.configMaps
            _ = try await server.send("POST", self.configMaps, #"{"metadata":{"name":"a"}}"#)
            let answer = try await server.send(method, path, deep, headers: ["content-type": type])
            #expect(answer.status == 400, "\(answer.text)")
            #expect(try await server.send("GET", self.configMaps + "/a").status == 200)
        }
    }

    /// No name leads out of what a path names: dots are refused, and an escaped slash parts as a plain one does.
    @Test func namesLeadNowhereElse() async throws {
        try await TestServer.run { server in
            let secret = #"{"metadata":{"name":"s"},"stringData":{"k":"v"}}"#
            #expect(try await server.send("POST", "/api/v1/namespaces/default/secrets", secret).status == 201)
            for (name, quoted, problem) in [
                ("..", "..", "may not be '..'"), ("%2e%2e", "..", "may not be '..'"), (".", ".", "may not be '.'"),
                ("a%25b", "a%b", "may not contain '%'"),
            ] {
                for method in ["GET", "DELETE"] {
                    let answer = try await server.send(method, "\(self.configMaps)/\(name)")
                    #expect(answer.status == 400, "\(method) \(name)")
                    #expect(answer["message"] == .string("Name parameter invalid: \"\(quoted)\": \(problem)"))
                }
            }
            for path in [
                "\(self.configMaps)/..%2fsecrets%2fs", "\(self.configMaps)/../secrets/s",
                "/api/v1/namespaces/..%2fdefault/secrets/s", "\(self.configMaps)/x%00/../s",
            ] {
                let answer = try await server.send("GET", path)
                #expect(answer.status >= 400, "\(path)")
                #expect(!answer.text.contains("stringData") && answer["data"] == nil)
            }
            for name in ["../secrets/s", "..", "a/b", "a%2fb", "a\\u0000"] {
                let answer = try await server.send("POST", self.configMaps, #"{"metadata":{"name":"\#(name)"}}"#)
                #expect([400, 422].contains(answer.status), "\(name): \(answer.text)")
            }
            let moved = #"{"metadata":{"name":"a","namespace":"../kube-system"}}"#
            #expect(try await server.send("POST", self.configMaps, moved).status == 400)
        }
    }

    @Test func headerValuesKeepTheirOuterBlanksOverHTTP2() async throws {
        try await TestServer.run { server in
            for name in ["ann ", " ann"] {
                let answer = try await server.send("GET", self.configMaps, headers: ["impersonate-user": name])
                #expect(answer["message"]?.string?.contains("User \"\(name)\" cannot list") == true, "\(answer.text)")
            }
        }
    }

    @Test func aMicroTimeHasSixDecimals() async throws {
        try await TestServer.run { server in
            let path = "/apis/coordination.k8s.io/v1/namespaces/default/leases?dryRun=All"
            for (end, problem) in [
                ("Z", #""Z" as ".000000""#), (".123+02:00", #"".123+02:00" as ".000000""#),
                (".123456789Z", #""789Z" as "Z07:00""#), (".123456Z", nil),
            ] {
                let lease = #"{"metadata":{"name":"a"},"spec":{"renewTime":"2026-01-01T00:00:00\#(end)"}}"#
                let answer = try await server.send("POST", path, lease)
                #expect(answer.status == (problem == nil ? 201 : 400))
                if let problem { #expect(answer["message"]?.string?.hasSuffix("cannot parse \(problem)") == true) }
            }
        }
    }

    @Test func onlyFreeTextMayContainNUL() async throws {
        try await TestServer.run { server in
            let map = #"{"metadata":{"name":"nul","annotations":{"a":"\u0000"}},"data":{"k":"a\u0000b"}}"#
            #expect(try await server.send("POST", self.configMaps, map).status == 201)
            let stored = try await server.send("GET", self.configMaps + "/nul")
            #expect(stored["data"]?["k"] == "a\0b" && stored["metadata"]?["annotations"]?["a"] == "\0")
            let pod = #"{"spec":{"containers":[{"volumeMounts":[{"subPath":"..\u0000"}]}]}}"#
            let refused = try await server.send("POST", "/api/v1/namespaces/default/pods", pod)
            #expect(refused.status == 400 && refused.text.contains("must not contain the character NUL"))
        }
    }

    /// What a proxy in front might understand otherwise does not reach anybody.
    @Test func headersCarryNoSecondRequest() async throws {
        try await TestServer.run { server in
            let jane = try TestServer.client(server.port, server.authority, user: "jane")
            let headers: HTTPHeaders = [
                "x-remote-user": "admin", "x-remote-group": "system:masters", "x-forwarded-user": "admin",
                "x-original-url": "/healthz", "x-http-method-override": "DELETE",
            ]
            let answer = try await TestServer.send(jane, "GET", self.configMaps, headers: headers)
            #expect(answer.status == 403)
            #expect(answer["message"]?.string?.hasPrefix(#"configmaps is forbidden: User "jane" cannot list"#) == true)
            let impersonating: HTTPHeaders = ["impersonate-user": "admin", "impersonate-group": "system:masters"]
            #expect(try await TestServer.send(jane, "GET", self.configMaps, headers: impersonating).status == 403)
            await jane.shutdown()
        }
    }
}

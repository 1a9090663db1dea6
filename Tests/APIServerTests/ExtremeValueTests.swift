import Documents
import KubernetesAPI
import TestSupport
import Testing
import Transport

/// Small requests at the edges of what can be counted, nested or sent back.
struct ExtremeValueTests {
    private static let core = "/api/v1/namespaces/default"

    @Test func theLeastExponentIsRefused() async throws {
        try await TestServer.run { server in
            let pod = #"{"metadata":{"name":"a"},"spec":{"overhead":{"cpu":"1e\#(Int.min)"}}}"#
            let answer = try await server.send("POST", Self.core + "/pods", pod)
            #expect(answer.status == 400)
        }
    }

    @Test(arguments: [
        (#"{"type":"array","items":"#, "}", 40, 60),
        (#"{"type":"object","additionalProperties":"#, "}", 40, 60),
        (#"{"type":"object","properties":{"a":"#, "}}", 40, 100),
    ])
    func aSchemaTooDeepForTheControllersIsRefused(open: String, close: String, fine: Int, deep: Int) async throws {
        try await TestServer.run { server in
            for (levels, status) in [(deep, 400), (fine, 201)] {
                let inner = #"{"type":"string"}"# + String(repeating: close, count: levels)
                let definition = CustomDefinition.cronTab(spec: String(repeating: open, count: levels) + inner)
                let answer = try await server.send("POST", CustomDefinition.path, definition)
                #expect(answer.status == status, "\(answer.text.prefix(300))")
            }
        }
    }

    @Test func objectsTooDeepToReadAreNotStored() async throws {
        try await TestServer.run { server in
            let open = #"{"type":"object","x-kubernetes-preserve-unknown-fields":true}"#
            try await server.define(CustomDefinition.cronTab(spec: open))
            try await server.make(CustomDefinition.tabs, CustomDefinition.object("a", spec: "{}"))
            let doublings = (0..<16).map { step in
                #"{"op":"copy","from":"/spec","path":"/spec\#(String(repeating: "/a", count: 1 << step))"}"#
            }
            let patched = try await server.send(
                "PATCH",
                CustomDefinition.tabs + "/a",
                "[\(doublings.joined(separator: ","))]",
                headers: ["content-type": "application/json-patch+json"]
            )
            #expect(patched["message"] == "the patch nests the object deeper than 256 levels")
            // It can be parsed as it is sent, but not with its managedFields.
            let deep = String(repeating: #"{"a":"#, count: 254) + "1" + String(repeating: "}", count: 254)
            let created = try await server.send("POST", CustomDefinition.tabs, CustomDefinition.object("b", spec: deep))
            #expect(created.status == 400)
            #expect(try await server.send("GET", CustomDefinition.tabs)["items"]?.array?.count == 1)
        }
    }

    /// The warning of Pod Security names each container four times.
    @Test func longWarningsAreCut() async throws {
        try await TestServer.run { server in
            let labels = #"{"metadata":{"labels":{"pod-security.kubernetes.io/warn":"restricted"}}}"#
            #expect(try await server.mergePatch(Self.core, labels).status == 200)
            let containers = (0..<200).map { #"{"name":"c\#($0)","image":"i"}"# }.joined(separator: ",")
            let template = #"{"metadata":{"name":"a"},"template":{"spec":{"containers":[\#(containers)]}}}"#
            let length = try await eventualValue("the label takes effect") {
                let answer = try await server.send("POST", Self.core + "/podtemplates?dryRun=All", template)
                return answer.headers.first("warning")?.replacing("\\", with: "").utf8.count
            }
            #expect(length == #"299 - """#.utf8.count + 256)
        }
    }

    @Test func aLineBreakInAnUnknownFieldSpoilsNoAnswer() async throws {
        try await TestServer.run { server in
            let answer = try await server.send(
                "POST",
                Self.core + "/configmaps",
                #"{"metadata":{"name":"a"},"a\nb":1}"#
            )
            #expect(answer.status == 201)
        }
    }

    @Test func theLastGenerationSurvivesADeletionAndAnUpdate() async throws {
        try await TestServer.run { server in
            let metadata = #""metadata":{"name":"a","generation":\#(Int64.max),"finalizers":["a.test/b"]}"#
            try await server.make(Self.core + "/configmaps", "{\(metadata)}")
            let deleted = try await server.send("DELETE", Self.core + "/configmaps/a")
            #expect(deleted["metadata"]?["generation"] == .integer(.max))

            let drivers = "/apis/storage.k8s.io/v1/csidrivers"
            try await server.make(drivers, #"{\#(metadata),"spec":{}}"#)
            let patch = #"{"spec":{"requiresRepublish":true}}"#
            let type: HTTPHeaders = ["content-type": "application/merge-patch+json"]
            #expect(try await server.send("PATCH", drivers + "/a", patch, headers: type).status == 200)
        }
    }
}

import Core
import Documents
import TestSupport
import Testing
import Transport

/// What the transcript `policies` cannot show: policies beside webhooks, limits, and metrics.
struct MutatingPolicyTests {
    private static func install(_ name: String, at field: String = "/data/log", value: String, on server: TestServer)
        async throws
    {
        let path = "/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolic"
        let policy = """
            {"metadata":{"name":"\(name)"},"spec":{"reinvocationPolicy":"IfNeeded","matchConstraints":{"resourceRules":
            [{"operations":["CREATE"],"apiGroups":[""],"apiVersions":["v1"],"resources":["configmaps"],
            "resourceNames":["\(name)"]}]},"mutations":[{"patchType":"JSONPatch","jsonPatch":
            {"expression":"[JSONPatch{op: 'add', path: '\(field)', value: \(value)}]"}}]}}
            """
        try await server.make(path + "ies", policy)
        try await server.make(path + "ybindings", #"{"metadata":{"name":"\#(name)"},"spec":{"policyName":"\#(name)"}}"#)
    }

    private static func write(_ name: String, to server: TestServer) async throws -> TestResponse {
        let body = #"{"metadata":{"name":"\#(name)"},"data":{"log":""}}"#
        return try await server.send("POST", "/api/v1/namespaces/default/configmaps?dryRun=All", body)
    }

    @Test func policiesAndWebhooksTakeTwoTurnsEach() async throws {
        let append: AskedHooks.Answer = { request in
            let log = request["object"]?["data"]?["log"]?.string ?? ""
            return AskedHooks.patch([["op": "add", "path": "/data/log", "value": .string(log + "w")]])
        }
        try await AskedHooks.run(["/append": append, "/garbled": { _ in AskedHooks.patch("no list") }]) { hooks in
            try await TestServer.run { server in
                let entries = [
                    hooks.entry("/append", resources: #""configmaps""#, #","reinvocationPolicy":"IfNeeded""#),
                    hooks.entry("/garbled", resources: #""configmaps""#, #","failurePolicy":"Ignore""#),
                ]
                try await server.install("mutatingwebhookconfigurations", "h", entries)
                try await Self.install("a", value: "object.data.log + 'p'", on: server)
                try await eventually { try await Self.write("a", to: server)["data.log"] == "pwpw" }
                let series =
                    #"mutating_admission_policy_check_total{error_type="no_error",policy="a",policy_binding="a"}"#
                #expect(try await server.send("GET", "/metrics").text.contains(series))
            }
        }
    }

    @Test func unreadableManagedFieldsAreNotTaken() async throws {
        try await TestServer.run { server in
            try await Self.install("a", at: "/metadata/managedFields/0/operation", value: "'Other'", on: server)
            try await eventually { try await Self.write("a", to: server).headers.first("warning") != nil }
            #expect(try await Self.write("a", to: server).text.contains(#""operation":"Update""#))
        }
    }

    @Test func resultsAndCostsHaveLimits() async throws {
        let nested = String(repeating: "[", count: 10) + "x" + String(repeating: "]", count: 10)
        let text = String(repeating: "x", count: 4_000)
        try await TestServer.run { server in
            for (name, value, part) in [
                ("costly", "lists.range(2000000)", "cost limit exceeded"),
                ("large", "lists.range(1000).map(i, '\(text)')", "the patch is larger than"),
                ("deep", "[1]" + String(repeating: ".map(x, dyn(\(nested)))", count: 26), "the patch nests deeper"),
            ] {
                try await Self.install(name, value: value, on: server)
                try await eventually { try await Self.write(name, to: server).status == 403 }
                #expect(try await Self.write(name, to: server).text.contains(part))
            }
        }
    }
}

import Documents
import Testing

/// Mutating webhooks come before the server's own fields, and cannot overrule them.
struct MutationOrderTests {
    private static let jobs = "/apis/batch/v1/namespaces/default/jobs"
    private static let job = """
        {"metadata":{"generateName":"a-"},"spec":{"template":{"spec":{"restartPolicy":"Never",
        "containers":[{"name":"c","image":"app:1"}]}}}}
        """

    @Test func namesAndStatusesAreTheServers() async throws {
        let patch: JSONValue = [
            ["op": "add", "path": "/metadata/generateName", "value": "b-"],
            ["op": "add", "path": "/status", "value": ["succeeded": 7]],
        ]
        try await AskedHooks.run(["/mutate": { _ in AskedHooks.patch(patch) }]) { hooks in
            try await TestServer.run { server in
                let entry = hooks.entry("/mutate", resources: #""jobs""#, group: "batch")
                try await server.install("mutatingwebhookconfigurations", "h", [entry])
                try await server.wait(for: hooks) {
                    _ = try await server.send("POST", Self.jobs + "?dryRun=All", Self.job)
                }
                let created = try await server.send("POST", Self.jobs, Self.job)
                let seen = try #require(hooks.take().first?.request["object"])
                #expect(seen["metadata"]?["name"] == nil)
                #expect(seen["metadata"]?["uid"] == nil)
                #expect(seen["spec"]?["selector"] == nil)
                let name = try #require(created["metadata.name"]?.string)
                #expect(name.hasPrefix("b-"))
                #expect(created["status.succeeded"] == nil)

                let updated = try await server.send("PUT", "\(Self.jobs)/\(name)", created.text)
                #expect(updated.status == 200)
                #expect(updated["status.succeeded"] == nil)
            }
        }
    }

    @Test func aGeneratedNamespaceIsLabelledWithItsName() async throws {
        try await TestServer.run { server in
            let created = try await server.send("POST", "/api/v1/namespaces", #"{"metadata":{"generateName":"a-"}}"#)
            let name = try #require(created["metadata.name"])
            #expect(created["metadata.labels"]?["kubernetes.io/metadata.name"] == name)
        }
    }
}

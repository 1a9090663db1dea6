import APIServer
import Core
import Documents
import Foundation
import Store
import TestSupport
import Testing
import Transport

/// The past of objects, as clients read it.
struct HistoryTests {
    private static let maps = "/api/v1/namespaces/default/configmaps"

    private static func run(store: MemoryStore? = nil, _ body: (TestServer) async throws -> Void) async throws {
        try await TestServer.run(store: store, { $0.history = HistoryRetention() }, body)
    }

    /// Writes a ConfigMap, and returns the revision.
    @discardableResult
    private static func write(_ name: String, _ value: String, in path: String = Self.maps, _ server: TestServer)
        async throws -> Int64
    {
        let body = #"{"metadata":{"name":"\#(name)","labels":{"value":"\#(value)"}},"data":{"k":"\#(value)"}}"#
        var answer = try await server.send("PUT", "\(path)/\(name)", body)
        if answer.status == 404 { answer = try await server.send("POST", path, body) }
        return try #require(answer["metadata.resourceVersion"]?.string.flatMap { Int64($0) }, "\(answer.text)")
    }

    /// Each change as `TYPE USER VALUE`.
    private static func lines(_ answer: TestResponse) -> [String] {
        (answer["changes"]?.array ?? []).map { change in
            [change["type"], change["user"], change["object"]?["data"]?["k"]].map { $0?.string ?? "-" }.joined(
                separator: " "
            )
        }
    }

    @Test func getsAndListsReadAnEarlierRevision() async throws {
        try await Self.run { server in
            try await Self.write("a", "one", server)
            let revision = try await Self.write("b", "one", server)
            try await Self.write("a", "two", server)
            _ = try await server.send("DELETE", Self.maps + "/b")
            #expect(try await server.send("GET", Self.maps + "/a?atRevision=\(revision)")["data.k"] == "one")
            #expect(try await server.send("GET", Self.maps + "/b?atRevision=\(revision - 1)").status == 404)
            let first = try await server.send(
                "GET",
                Self.maps + "?limit=1&labelSelector=value%3Done&atRevision=\(revision)"
            )
            #expect(first["items.0.metadata.name"] == "a")
            let token = PercentEncoding.encode(try #require(first["metadata.continue"]?.string))
            let second = try await server.send("GET", Self.maps + "?limit=1&continue=\(token)&atRevision=\(revision)")
            #expect(second["items.0.metadata.name"] == "b")
        }
    }

    @Test func changesNameTheirUsersAcrossADeletion() async throws {
        try await Self.run { server in
            try await Self.write("a", "one", server)
            try await Self.write("other", "one", server)
            let second = try await Self.write("a", "two", server)
            let headers: HTTPHeaders = ["impersonate-user": "ada lovelace", "impersonate-group": "system:masters"]
            _ = try await server.send("DELETE", Self.maps + "/a", headers: headers)
            try await Self.write("a", "three", server)
            let all = ["ADDED admin one", "MODIFIED admin two", "DELETED admin as ada lovelace -", "ADDED admin three"]
            #expect(Self.lines(try await server.send("GET", Self.maps + "/a?history=true")) == all)
            let page = try await server.send("GET", Self.maps + "/a?history=true&limit=1&untilRevision=\(second)")
            #expect(Self.lines(page) == [all[1]] && page["more"] == true)
            #expect(page["changes.0.previous.data.k"] == "one" && page["changes.0.object.kind"] == "ConfigMap")
            let selected = try await server.send("GET", Self.maps + "?history=true&labelSelector=value%3Done")
            #expect(Self.lines(selected) == ["ADDED admin one", "ADDED admin one", "DELETED admin -"])
        }
    }

    @Test func theJournalSurvivesARestartAndItsGapsLoseNoVersion() async throws {
        let store = MemoryStore()
        let key = Array("/registry/configmaps/default/a".utf8)
        var time = ""
        try await Self.run(store: store) { server in
            try await Self.write("a", "one", server)
            time = try #require(try await server.send("GET", "/martlet/history")["newest.time"]?.string)
            try await Self.write("a", "two", server)
        }
        // These are the writes of a server that crashed before it recorded them.
        _ = try await store.put(key, try #require(try await store.get(key).value).value)
        _ = try await store.delete(key, expectedModRevision: nil)
        try await Self.run(store: store) { server in
            let changes = try await server.send("GET", Self.maps + "/a?history=true")
            #expect(Self.lines(changes) == ["ADDED admin one", "MODIFIED admin two", "MODIFIED - two", "DELETED - -"])
            let revision = try #require(
                try await server.send("GET", "/martlet/history?time=\(time)")["at.revision"]?.integer
            )
            #expect(try await server.send("GET", Self.maps + "/a?atRevision=\(revision)")["data.k"] == "one")
        }
    }

    @Test func thePastNeedsARightOfItsOwnAndEndsAtANamespacesCreation() async throws {
        try await Self.run { server in
            let team = "/api/v1/namespaces/team"
            let rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/team"
            try await server.make("/api/v1/namespaces", #"{"metadata":{"name":"team"}}"#)
            let former = try await Self.write("a", "former", in: team + "/configmaps", server)
            for key in ["configmaps/team/a", "namespaces/team"] {
                _ = try await server.store.delete(Array("/registry/\(key)".utf8), expectedModRevision: nil)
            }
            try await server.make("/api/v1/namespaces", #"{"metadata":{"name":"team"}}"#)
            let own = try await Self.write("a", "own", in: team + "/configmaps", server)
            let rule = #"{"apiGroups":[""],"resources":["configmaps"],"verbs":["get"]}"#
            try await server.make(rbac + "/roles", #"{"metadata":{"name":"r"},"rules":[\#(rule)]}"#)
            let binding = #""roleRef":{"kind":"Role","name":"r"},"subjects":[{"kind":"User","name":"ada"}]"#
            try await server.make(rbac + "/rolebindings", #"{"metadata":{"name":"r"},\#(binding)}"#)
            func get(_ path: String, in group: String = "staff") async throws -> TestResponse {
                try await server.send("GET", path, headers: ["impersonate-user": "ada", "impersonate-group": group])
            }
            try await eventually { try await get(team + "/configmaps/a").status == 200 }
            #expect(try await get(team + "/configmaps/a?history=true").status == 403)
            let past = #"{"apiGroups":["martlet.io"],"resources":["history"],"verbs":["use"]}"#
            try await server.make(rbac + "/roles", #"{"metadata":{"name":"past"},"rules":[\#(past)]}"#)
            let second = binding.replacing(#""name":"r""#, with: #""name":"past""#)
            try await server.make(rbac + "/rolebindings", #"{"metadata":{"name":"past"},\#(second)}"#)
            try await eventually { try await get(team + "/configmaps/a?history=true").status == 200 }
            #expect(try await get(team + "/configmaps/a?history=true", in: "system:bootstrappers").status == 403)
            #expect(try await get("/martlet/history").status == 200)
            #expect(try await get(team + "/configmaps/a?atRevision=\(own)").status == 200)
            #expect(Self.lines(try await get(team + "/configmaps/a?history=true")) == ["ADDED admin own"])
            #expect(try await get(team + "/configmaps/a?atRevision=\(former)").status == 404)
            for path in ["configmaps?history=true", "secrets/a?atRevision=\(own)"] {
                #expect(try await get("\(team)/\(path)").status == 403, "\(path)")
            }
            #expect(try await server.send("GET", team + "/configmaps/a?atRevision=\(former)")["data.k"] == "former")
        }
    }

    @Test(arguments: [
        ("GET", "/martlet/history?time=2001-01-01T00:00:00Z", 410), ("GET", "/martlet/history?time=noon", 400),
        ("GET", "/martlet/history?time=9999-01-01T00:00:00Z", 200), ("GET", Self.maps + "?atRevision=-1", 410),
        ("GET", Self.maps + "?atRevision=9223372036854775807", 400), ("GET", Self.maps + "?atRevision=x", 400),
        ("GET", Self.maps + "?history=true&untilRevision=-9223372036854775808&limit=-1", 200),
        ("GET", Self.maps + "?watch=true&atRevision=5", 400), ("DELETE", Self.maps + "?atRevision=5", 400),
        ("GET", "/api/v1/componentstatuses?atRevision=5", 400),
        ("GET", "/apis/metrics.k8s.io/v1beta1/pods?atRevision=5", 400),
    ])
    func extremeRequestsGetAnAnswer(method: String, path: String, status: Int) async throws {
        try await Self.run { server in
            let answer = try await server.send(method, path)
            #expect(answer.status == status, "\(answer.text)")
        }
    }

    @Test func aServerWithoutHistorySaysSo() async throws {
        try await TestServer.run { server in
            for path in ["/martlet/history", Self.maps + "?atRevision=5", Self.maps + "?history=true"] {
                let answer = try await server.send("GET", path)
                #expect(answer.status == 404 && answer.text.contains("history.retention"))
            }
        }
    }

    @Test func earlierSecretsAreEncryptedAndGoWithTheirKey() async throws {
        let file = FileManager.default.temporaryDirectory.path + "/encryption-\(UUID().uuidString).yaml"
        defer { try? FileManager.default.removeItem(atPath: file) }
        func use(_ keys: UInt8...) throws {
            let entries = keys.map {
                "{name: key\($0), secret: \(Data(repeating: $0, count: 32).base64EncodedString())}"
            }
            try """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources: [{resources: [secrets], providers: [{aesgcm: {keys: [\(entries.joined(separator: ", "))]}}]}]
            """.write(toFile: file, atomically: true, encoding: .utf8)
        }
        try use(1)
        try await TestServer.run(store: MemoryStore()) {
            $0.history = HistoryRetention()
            $0.encryptionProviderConfig = file
        } _: { server in
            let secrets = "/api/v1/namespaces/default/secrets"
            try await eventually { try await server.store.get(Array("/martlet/history-beginning".utf8)).value != nil }
            let revision = try await Self.write("a", "Zm9v", in: secrets, server)
            try await Self.write("a", "YmFy", in: secrets, server)
            let stored = try await server.store.get(Array("/registry/secrets/default/a".utf8), revision: revision)
            #expect(stored.value?.value.starts(with: "k8s:enc:".utf8) == true)
            #expect(try await server.send("GET", secrets + "/a?atRevision=\(revision)")["data.k"] == "Zm9v")
            try use(2, 1)
            try await eventually { try await server.send("GET", secrets + "/a?atRevision=\(revision)").status == 410 }
            // Now there is no Secret to re-encrypt.
            let last = try await Self.write("a", "Zm9v", in: secrets, server)
            _ = try await server.send("DELETE", secrets + "/a")
            try use(3, 2)
            try await eventually { try await server.send("GET", secrets + "/a?atRevision=\(last)").status == 410 }
        }
    }
}

import Documents
import Foundation
import TestSupport
import Testing

/// etcd's methods as JSON over plain HTTP, asked of ours and of Debian 12's etcd.
@Suite(
    .enabled(if: PlainAnswer.isInstalled, "curl is not installed at \(PlainAnswer.path)"),
    .needs(TestTools.etcd)
)
struct GatewayTests {
    /// Path and body, in order: later ones see what earlier ones did.
    private static let calls: [(path: String, body: String)] = [
        ("/v3/kv/put", #"{"key":"Zm9v","value":"YmFy"}"#),
        ("/v3/kv/range", #"{"key":"Zm9v"}"#),
        ("/v3beta/kv/range", #"{"key":"Zm9v"}"#),
        ("/v3/kv/range", #"{"key":"Zg==","rangeEnd":"AA==","sort_order":"DESCEND","sortTarget":1,"limit":"5"}"#),
        ("/v3/kv/range", #"{"key":"Zm9v","keys_only":true,"serializable":true}"#),
        ("/v3/kv/range", "{}"),
        ("/v3/kv/range", ""),
        ("/v3/kv/range", #"{"nope":1}"#),
        ("/v3/kv/range", #"{"key":"***"}"#),
        ("/v3/kv/range", #"{"key":5}"#),
        ("/v3/kv/range", #"{"key":"Zm9v","limit":"x"}"#),
        ("/v3/kv/range", #"{"key":"Zm9v","limit":1.5}"#),
        ("/v3/kv/range", #"{"key":"Zm9v","keys_only":"true"}"#),
        ("/v3/kv/range", #"{"key":"Zm9v","sort_order":"UP"}"#),
        ("/v3/kv/range", #"{"key":"#),
        ("/v3/kv/range", "[]"),
        ("/v3/kv/range", #"{"key":"Zm9v"} and more"#),
        ("/v3/kv/range/", "{}"),
        ("/v3/kv/nope", "{}"),
        (
            "/v3/kv/txn",
            #"{"compare":[{"result":"EQUAL","target":"CREATE","key":"Zm9v","createRevision":"2"}],"#
                + #""success":[{"requestPut":{"key":"Zm9v","value":"YmF6","prev_kv":true}},"#
                + #"{"request_range":{"key":"Zm9v"}}],"failure":[{"request_delete_range":{"key":"Zm9v"}}]}"#
        ),
        (
            "/v3/kv/txn",
            #"{"compare":[{"target":"VERSION","key":"Zm9v","version":7}],"#
                + #""failure":[{"request_delete_range":{"key":"Zm9v","prev_kv":true}}]}"#
        ),
        ("/v3/kv/put", #"{"key":"Zm9v","value":"YmFy","lease":"3"}"#),
        ("/v3/lease/grant", #"{"TTL":600,"ID":7}"#),
        ("/v3/kv/put", #"{"key":"bGVhc2Vk","lease":7}"#),
        ("/v3/lease/keepalive", #"{"ID":7}"#),
        ("/v3/lease/leases", "{}"),
        ("/v3/kv/lease/revoke", #"{"ID":"7"}"#),
        ("/v3/kv/lease/revoke", #"{"ID":"7"}"#),
        ("/v3/kv/compaction", #"{"revision":100}"#),
        ("/v3/watch", #"{"create_request":{"#),
        ("/v3/auth/user/add", #"{"name":"root","password":"pw"}"#),
        ("/v3/auth/user/list", "{}"),
        ("/v3/election/leader", #"{"name":"bm9uZQ=="}"#),
    ]

    @Test func answersAsEtcdDoes() async throws {
        let etcd = try await EtcdProcess.start()
        try await ensuring(
            {
                try await withServedStore { port, _ in
                    for call in Self.calls {
                        let theirs = try await PlainAnswer.post(call.path, etcd.port, call.body)
                        let ours = try await PlainAnswer.post(call.path, port, call.body)
                        #expect(Self.comparable(ours) == Self.comparable(theirs), "\(call.path) \(call.body)")
                    }
                }
            },
            then: { await etcd.stop() }
        )
    }

    @Test func watchesUntilTheClientLeaves() async throws {
        try await withServedStore { port, _ in
            for value in ["MQ==", "Mg=="] {
                _ = try await PlainAnswer.post("/v3/kv/put", port, #"{"key":"dw==","value":"\#(value)"}"#)
            }
            let request = #"{"create_request":{"key":"dw==","start_revision":2,"filters":["NODELETE"]}}"#
            let answer = try await PlainAnswer.post("/v3/watch", port, request, seconds: 2)
            let lines = try answer.text.split(separator: "\n").map { try JSONParser.parse(String($0)) }
            try #require(lines.count == 2, "\(answer)")
            #expect(lines[0]["result"]?["created"] == true)
            let values = lines[1]["result"]?["events"]?.array?.map { $0["kv"]?["value"]?.string }
            #expect(values == ["MQ==", "Mg=="])
        }
    }

    @Test func asksForATokenWhereUsersAreOn() async throws {
        try await withServedStore { port, _ in
            for (path, body) in [
                ("user/add", #"{"name":"root","password":"pw"}"#), ("role/add", #"{"name":"root"}"#),
                ("user/grant", #"{"user":"root","role":"root"}"#), ("enable", "{}"),
            ] {
                #expect(try await PlainAnswer.post("/v3/auth/" + path, port, body).status == 200)
            }
            let refused = try await PlainAnswer.post("/v3/kv/range", port, #"{"key":"Zm9v"}"#)
            #expect(refused.status == 400)
            #expect(refused.text.contains("etcdserver: user name is empty"))
            let login = try await PlainAnswer.post("/v3/auth/authenticate", port, #"{"name":"root","password":"pw"}"#)
            let token = try #require(JSONParser.parse(login.text)["token"]?.string)
            let headers = ["-H", "Authorization: \(token)", "-d", #"{"key":"Zm9v"}"#]
            #expect(try await PlainAnswer.get("/v3/kv/range", port, method: "POST", others: headers).status == 200)
        }
    }

    /// Status and JSON without the numbers of the cluster, its terms and the order of members.
    private static func comparable(_ answer: PlainAnswer) -> String {
        guard let value = try? JSONParser.parse(answer.text.trimmingCharacters(in: .whitespacesAndNewlines)) else {
            return "\(answer.status) \(answer.text)"
        }
        return "\(answer.status) \(Self.comparable(value))"
    }

    private static func comparable(_ value: JSONValue) -> String {
        guard let object = value.object else {
            guard let elements = value.array else { return value.text }
            return "[" + elements.map(Self.comparable).joined(separator: ",") + "]"
        }
        let varying: Set = ["cluster_id", "member_id", "raft_term"]
        let members = object.members.filter { !varying.contains($0.key) }.sorted { $0.key < $1.key }
        return "{" + members.map { "\($0.key):\(Self.comparable($0.value))" }.joined(separator: ",") + "}"
    }
}

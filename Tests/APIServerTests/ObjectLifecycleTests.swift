import Documents
import KubernetesAPI
import TestSupport
import Testing
import Transport
import Wire

/// Reads and writes of objects, over real TLS and HTTP/2.
struct ObjectLifecycleTests {
    private let configMaps = "/api/v1/namespaces/default/configmaps"

    @Test func createsReadsUpdatesAndDeletes() async throws {
        try await TestServer.run { server in
            let created = try await server.send(
                "POST",
                self.configMaps,
                #"{"metadata":{"name":"a","labels":{"x":"y"}},"data":{"k":"v"}}"#
            )
            #expect(created.status == 201)
            #expect(created["kind"] == "ConfigMap")
            #expect(created["metadata.namespace"] == "default")
            let version = try #require(created["metadata.resourceVersion"]?.string)
            let uid = try #require(created["metadata.uid"]?.string)
            #expect(uid.count == 36)

            let again = try await server.send("POST", self.configMaps, #"{"metadata":{"name":"a"}}"#)
            #expect(again.status == 409)
            #expect(again["message"] == #"configmaps "a" already exists"#)
            #expect(again["reason"] == "AlreadyExists")

            let read = try await server.send("GET", self.configMaps + "/a")
            #expect(read.json == created.json)

            let same = try await server.send("PUT", self.configMaps + "/a", read.text)
            #expect(same.status == 200)
            #expect(same["metadata.resourceVersion"]?.string == version)

            let changed = try await server.send(
                "PUT",
                self.configMaps + "/a",
                read.text.replacing(#""v""#, with: #""w""#)
            )
            #expect(changed["data.k"] == "w")
            #expect(changed["metadata.resourceVersion"]?.string != version)

            let stale = try await server.send("PUT", self.configMaps + "/a", read.text)
            #expect(stale.status == 409)
            #expect(
                stale["message"]?.string == "Operation cannot be fulfilled on configmaps \"a\": the object has been "
                    + "modified; please apply your changes to the latest version and try again"
            )

            let deleted = try await server.send("DELETE", self.configMaps + "/a")
            #expect(deleted.status == 200)
            #expect(deleted["kind"] == "Status")
            #expect(deleted["details.uid"]?.string == uid)
            let gone = try await server.send("GET", self.configMaps + "/a")
            #expect(gone.status == 404)
            #expect(gone["message"] == #"configmaps "a" not found"#)
        }
    }

    @Test func patchesInThreeWays() async throws {
        try await TestServer.run { server in
            _ = try await server.send("POST", self.configMaps, #"{"metadata":{"name":"a"},"data":{"k":"v"}}"#)
            let merged = try await server.send(
                "PATCH",
                self.configMaps + "/a",
                #"{"data":{"k":null,"l":"m"}}"#,
                headers: ["content-type": "application/merge-patch+json"]
            )
            #expect(merged["data"] == ["l": "m"])
            let patched = try await server.send(
                "PATCH",
                self.configMaps + "/a",
                #"[{"op":"add","path":"/data/n","value":"o"}]"#,
                headers: ["content-type": "application/json-patch+json"]
            )
            #expect(patched["data"] == ["l": "m", "n": "o"])
            let strategic = try await server.send(
                "PATCH",
                self.configMaps + "/a",
                #"{"metadata":{"labels":{"p":"q"}}}"#,
                headers: ["content-type": "application/strategic-merge-patch+json"]
            )
            #expect(strategic["metadata.labels"] == ["p": "q"])
            let unknown = try await server.send(
                "PATCH",
                self.configMaps + "/a",
                "{}",
                headers: ["content-type": "text/plain"]
            )
            #expect(unknown.status == 415)
        }
    }

    /// As Ansible scales a Deployment, and as patches are that people write.
    @Test func strategicPatchesAreReadAsWhatTheyPatch() async throws {
        try await TestServer.run { server in
            let strategic: HTTPHeaders = ["content-type": "application/strategic-merge-patch+json"]
            let path = "/apis/apps/v1/namespaces/default/deployments"
            let template = #"{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}"#
            let spec = #"{"selector":{"matchLabels":{"a":"b"}},"template":\#(template)}"#
            let made = try await server.send("POST", path, #"{"metadata":{"name":"d"},"spec":\#(spec)}"#)
            #expect(made.status == 201, "\(made.text)")
            let scale = #"{"kind":"Deployment","spec":{"replicas":2,"nope":{"a":1}}}"#
            let scaled = try await server.send("PATCH", path + "/d/scale", scale, headers: strategic)
            #expect(scaled["kind"] == "Scale")
            #expect(scaled["spec.replicas"] == 2)
            let warning = #"299 - "unknown field \"spec.nope\"""#
            #expect(scaled.headers.all("warning") == [warning])
            let patch = #"{"kind":"Foo","apiVersion":"x/v3","spec":{"replicas":3,"nope":{"a":1}}}"#
            let patched = try await server.send("PATCH", path + "/d", patch, headers: strategic)
            #expect(patched["kind"] == "Deployment")
            #expect(patched["spec.replicas"] == 3)
            #expect(patched.headers.all("warning") == [warning])
        }
    }

    @Test func listsByPagesAndSelectors() async throws {
        try await TestServer.run { server in
            for name in ["a", "b", "c", "d", "e"] {
                let labels = name < "c" ? #"{"side":"left"}"# : "{}"
                _ = try await server.send(
                    "POST",
                    self.configMaps,
                    #"{"metadata":{"name":"\#(name)","labels":\#(labels)}}"#
                )
            }
            let first = try await server.send("GET", self.configMaps + "?limit=2")
            #expect(first["items"]?.array?.count == 2)
            #expect(first["metadata.remainingItemCount"] == 3)
            let token = try #require(first["metadata.continue"]?.string)
            _ = try await server.send("POST", self.configMaps, #"{"metadata":{"name":"cc"}}"#)
            let rest = try await server.send("GET", self.configMaps + "?limit=10&continue=" + token)
            #expect(rest["items"]?.array?.count == 3, "the list shows the state that its first page showed")
            #expect(rest["metadata.continue"] == nil)
            let left = try await server.send("GET", self.configMaps + "?labelSelector=side%3Dleft")
            #expect(left["items"]?.array?.count == 2)
            let named = try await server.send("GET", "/api/v1/configmaps?fieldSelector=metadata.name%3Dd")
            #expect(named["items.0.metadata.name"] == "d")
            #expect(named["items.0.kind"] == nil)
            let broken = try await server.send("GET", self.configMaps + "?continue=nonsense")
            #expect(broken.status == 400)
        }
    }

    @Test func aFirstPageOfAVersionIsOfThatVersion() async throws {
        try await TestServer.run { server in
            let first = try await server.send("POST", self.configMaps, #"{"metadata":{"name":"a"}}"#)
            let version = try #require(first["metadata.resourceVersion"]?.string)
            for name in ["b", "c"] {
                _ = try await server.send("POST", self.configMaps, #"{"metadata":{"name":"\#(name)"}}"#)
            }
            let page = try await server.send("GET", self.configMaps + "?limit=5&resourceVersion=\(version)")
            #expect(page["items"]?.array?.count == 1)
            #expect(page["metadata.resourceVersion"]?.string == version)
            let newer = "&resourceVersionMatch=NotOlderThan"
            let whole = try await server.send("GET", self.configMaps + "?limit=5&resourceVersion=\(version)\(newer)")
            #expect(whole["items"]?.array?.count == 3)
        }
    }

    /// What a list began with is gone: the rejection has a token that goes on with what is there now.
    @Test func anOldTokenIsExchangedForANewOne() async throws {
        try await TestServer.run { server in
            for name in ["a", "b", "c"] {
                _ = try await server.send("POST", self.configMaps, #"{"metadata":{"name":"\#(name)"}}"#)
            }
            let first = try await server.send("GET", self.configMaps + "?limit=1")
            let token = try #require(first["metadata.continue"]?.string)
            _ = try await server.send("DELETE", self.configMaps + "/b")
            try await server.store.compact(at: try await server.store.currentRevision())
            let refused = try await server.send("GET", self.configMaps + "?limit=1&continue=\(token)")
            #expect(refused.status == 410)
            #expect(refused["reason"] == "Expired")
            let next = try #require(refused["metadata.continue"]?.string)
            let rest = try await server.send("GET", self.configMaps + "?continue=\(next)")
            #expect(rest["items"]?.array?.compactMap { $0["metadata"]?["name"]?.string } == ["c"])
        }
    }

    /// The server takes more than the store does.
    @Test func whatTheStoreFindsTooLargeIsRefusedInItsWords() async throws {
        try await TestServer.run { server in
            let text = String(repeating: "x", count: 2 << 20)
            let body =
                #"{"metadata":{"name":"a"},"template":{"spec":{"containers":[{"name":"c","image":"i","#
                + #""args":["\#(text)"]}]}}}"#
            let refused = try await server.send("POST", "/api/v1/namespaces/default/podtemplates", body)
            #expect(refused.status == 500)
            #expect(refused["message"] == "etcdserver: request is too large")
            #expect(refused["reason"] == nil)
        }
    }

    @Test(.long) func anObjectMayHaveThousandsOfOwners() async throws {
        try await TestServer.run { server in
            func owner(_ number: Int) -> String {
                #"{"apiVersion":"v1","kind":"ConfigMap","name":"o\#(number)","uid":"u\#(number)"}"#
            }
            let owners = (0..<10_000).map(owner).joined(separator: ",")
            let body = #"{"metadata":{"name":"a","ownerReferences":[\#(owners)]}}"#
            let made = try await server.send("POST", self.configMaps, body)
            #expect(made.status == 201)
            let patch = #"{"metadata":{"ownerReferences":[\#(owner(10_000))]}}"#
            let patched = try await server.send(
                "PATCH",
                self.configMaps + "/a",
                patch,
                headers: ["content-type": "application/strategic-merge-patch+json"]
            )
            #expect(patched["metadata.ownerReferences"]?.array?.count == 10_001)
        }
    }

    /// However large the collection: one that could not be read at all would be in the way.
    @Test func whoAsksForAnObjectByNameReadsNoOther() async throws {
        try await TestServer.run { server in
            #expect(try await server.send("POST", self.configMaps, #"{"metadata":{"name":"b"}}"#).status == 201)
            let key = Array("/registry/configmaps/default/a".utf8)
            _ = try await server.store.put(key, Array("damaged".utf8), expectedModRevision: nil, lease: 0)
            let named = self.configMaps + "?fieldSelector=metadata.name%3D"
            let found = try await server.send("GET", named + "b")
            #expect(found["items.0.metadata.name"] == "b", "\(found.text)")
            #expect(try await server.send("GET", named + "c")["items"]?.array?.count == 0)
            #expect(try await server.send("GET", self.configMaps).status == 500)
        }
    }

    @Test func speaksProtobuf() async throws {
        try await TestServer.run { server in
            let map = CoreV1.ConfigMap {
                $0.metadata.name = "a"
                $0.data = ["k": "v"]
            }
            let type = "application/vnd.kubernetes.protobuf"
            let created = try await TestServer.send(
                server.admin,
                "POST",
                self.configMaps,
                ObjectEnvelope(map.underlying).bytes(),
                headers: ["content-type": type, "accept": type]
            )
            #expect(created.status == 201)
            let object = try CoreV1.ConfigMap(protobuf: try ObjectEnvelope(created.bytes).raw)
            #expect(object.data == ["k": "v"])
            let read = try await server.send("GET", self.configMaps + "/a", headers: ["accept": type])
            #expect(read.headers.first("content-type") == type)
            #expect(try CoreV1.ConfigMap(protobuf: try ObjectEnvelope(read.bytes).raw) == object)
            let listed = try await server.send("GET", self.configMaps, headers: ["accept": type])
            let list = try CoreV1.ConfigMapList(protobuf: try ObjectEnvelope(listed.bytes).raw)
            #expect(list.items == [object])
            #expect(!list.metadata.resourceVersion.isEmpty)
            let truncated = try await TestServer.send(
                server.admin,
                "POST",
                self.configMaps,
                Array(ObjectEnvelope(map.underlying).bytes().dropLast(6)),
                headers: ["content-type": type]
            )
            #expect(truncated.status == 400)
        }
    }
}

import Core
import Documents
import Foundation
import KubernetesAPI
import NIOCore
import Store
import Synchronization
import TestSupport
import Testing
import Transport
import Wire

@testable import APIServer

/// Lists that are too long to be in memory at once.
struct LongListTests {
    private static let path = "/api/v1/namespaces/default/configmaps"
    private static let count = 150

    /// Puts more into the store than is read at once, before `body` runs.
    /// - Parameter bytes: of each object.
    private static func withObjects(
        of bytes: Int,
        _ body: (TestServer) async throws -> Void
    ) async throws {
        try await TestServer.run { server in
            for number in 100..<100 + Self.count {
                let object = CoreV1.ConfigMap {
                    $0.metadata.name = "m\(number)"
                    $0.metadata.namespace = "default"
                    $0.metadata.labels = ["half": String(number % 2)]
                    $0.data = [
                        "k": String(decoding: [UInt8](repeating: UInt8(ascii: "x"), count: bytes), as: UTF8.self)
                    ]
                }
                let key = Array("/registry/configmaps/default/m\(number)".utf8)
                _ = try await server.store.put(key, ObjectEnvelope(object.underlying).bytes())
            }
            try await body(server)
        }
    }

    private static let json: HTTPHeaders = ["content-type": "application/json"]

    @Test func aPageOfLargeObjectsEndsBeforeItsLimit() async throws {
        try await Self.withObjects(of: ObjectReader.pageBytesMax / 140) { server in
            let headers: HTTPHeaders = ["accept": "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"]
            let page = try await server.send("GET", Self.path + "?limit=5000", headers: headers)
            #expect(page["items"]?.array?.count == 140 && page["metadata.remainingItemCount"] == 10)
            let token = try #require(page["metadata.continue"]?.string)
            let rest = try await server.send("GET", Self.path + "?limit=5000&continue=" + token, headers: headers)
            #expect(rest["items"]?.array?.count == 10 && rest["metadata.continue"] == nil)
        }
    }

    /// Written piece by piece, a list is the same as in one piece, with a limit and without.
    @Test func readsAsIfItWereWhole() async throws {
        let forms = [
            "application/json", "application/vnd.kubernetes.protobuf", "application/yaml",
            "application/json;as=Table;g=meta.k8s.io;v=v1",
            "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1",
            "application/vnd.kubernetes.protobuf;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1",
        ]
        try await Self.withObjects(of: 16_000) { server in
            // The server's own writes go on meanwhile.
            let exact = "&resourceVersionMatch=Exact&resourceVersion=\(try await server.store.currentRevision())"
            let queries = LongTests.cases(
                ["&limit=70&labelSelector=half%3D1", "", "&labelSelector=half%3D1", "&limit=140"],
                few: 2
            )
            for (form, query) in forms.flatMap({ form in queries.map { (form, $0) } }) {
                let headers: HTTPHeaders = ["accept": form]
                server.store.boundsPages.withLock { $0 = false }
                let whole = try await server.send("GET", Self.path + "?" + exact + query, headers: headers)
                server.store.boundsPages.withLock { $0 = true }
                let long = try await server.send("GET", Self.path + "?" + exact + query, headers: headers)
                #expect(whole.headers.first("content-length") == String(whole.bytes.count))
                #expect(long.status == 200)
                #expect(long.bytes == whole.bytes, "\(form) \(query)")
            }
            let long = try await server.send("GET", Self.path)
            #expect(long.headers.first("content-length") == nil, "it is not known before the end")
            #expect(long["items"]?.array?.count == Self.count)
            let page = try await server.send("GET", Self.path + "?limit=100")
            #expect(page.headers.first("content-length") == nil, "a limit of objects is none of bytes")
            #expect(page["metadata.remainingItemCount"] == 50)
            let token = try #require(page["metadata.continue"]?.string)
            let rest = try await server.send("GET", Self.path + "?limit=100&continue=" + token)
            #expect(rest["items"]?.array?.count == 50)
            let pretty = try await server.send("GET", Self.path + "?pretty=true" + exact)
            #expect(pretty.headers.first("content-length") == nil, "curl's lists are streamed, too")
            #expect(pretty.bytes == JSONIndenter.indent(try await server.send("GET", Self.path + "?" + exact).bytes))
            let packed = try await server.send("GET", Self.path, headers: ["accept-encoding": "gzip"])
            #expect(packed.headers.first("content-encoding") == "gzip")
            #expect(try packed.unpacked() == long.bytes)
        }
    }

    /// The reference is the conversion of the whole JSON list, which is how a single object becomes YAML, too.
    @Test(arguments: ["", ";as=Table;g=meta.k8s.io;v=v1", ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"])
    func yamlIsStreamedAndSaysTheSameAsJSON(_ form: String) async throws {
        try await Self.withObjects(of: 4_500) { server in
            let awkward = #"{"metadata":{"name":"a","annotations":{"k":"x\nitems: []\nrows: []\n\n","l":"- "}}}"#
            let created = try await server.send("POST", Self.path, awkward, headers: Self.json)
            try #require(created.status == 201)
            let exact = "?resourceVersionMatch=Exact&resourceVersion=\(try await server.store.currentRevision())"
            for (query, isStreamed) in [("", true), ("&limit=2", false), ("&labelSelector=none", false)] {
                let path = Self.path + exact + query
                let json = try await server.send("GET", path, headers: ["accept": "application/json" + form])
                let yaml = try await server.send("GET", path, headers: ["accept": "application/yaml" + form])
                #expect((yaml.headers.first("content-length") == nil) == isStreamed, "\(query)")
                // The age in a table goes on between the two requests.
                let age = /- \d+s\n/
                let expected = YAMLWriter.text(json.json)
                let isEqual = yaml.text.replacing(age, with: "") == expected.replacing(age, with: "")
                #expect(isEqual, "\(query)")
            }
        }
    }

    @Test func encodingEndsWhenItsRequestIsCancelled() async throws {
        let name = GroupVersionResource(group: "", version: "v1", resource: "configmaps")
        let definition = try #require(ResourceRegistry.builtIn.resource(name))
        let yaml = Representation(encoding: .yaml)
        let writer = ListWriter(definition: definition, representation: yaml, now: SystemWallClock().now())
        let objects = Array(repeating: CoreV1.ConfigMap { $0.metadata.name = "a" }.underlying, count: 100_000)
        let request = Task {
            try await writer.items(objects) {
                withUnsafeCurrentTask { $0?.cancel() }
                return writer.item($0)
            }.count
        }
        await #expect(throws: CancellationError.self) { try await request.value }
    }

    /// Opens a list and leaves most of it unread while `change` runs.
    private static func readSlowly(
        _ server: TestServer,
        _ accept: String,
        whileItChanges change: () async throws -> Void
    ) async throws -> [UInt8] {
        let head = HTTPRequestHead(method: "GET", path: Self.path, headers: ["accept": accept])
        let response = try await server.admin.execute(head, timeout: .seconds(120))
        var bytes = Array(try #require(try await response.body.next()).readableBytesView)
        try await change()
        while let piece = try await response.body.next() { bytes += Array(piece.readableBytesView) }
        return bytes
    }

    @Test(arguments: LongTests.cases(["application/vnd.kubernetes.protobuf", "application/json"]))
    func showsOneStateHoweverLongItTakes(_ form: String) async throws {
        try await Self.withObjects(of: 80_000) { server in
            let before = try await server.send("GET", Self.path, headers: ["accept": form])
            let bytes = try await Self.readSlowly(server, form) {
                for number in [101, 150, 248, 249] {
                    let deleted = try await server.send("DELETE", Self.path + "/m\(number)")
                    #expect(deleted.status == 200)
                }
            }
            // The server itself writes, too, which the list's own version at its beginning tells.
            let items = before.bytes.count - 200
            let isSame = Data(bytes.suffix(items)) == Data(before.bytes.suffix(items))
            #expect(isSame, "\(bytes.count) bytes")
        }
    }

    /// An end that is missing must not look like the end.
    @Test func isBrokenOffWhenItsStateIsForgotten() async throws {
        try await Self.withObjects(of: 80_000) { server in
            await #expect(throws: TransportError.self) {
                _ = try await Self.readSlowly(server, "application/json") {
                    let deleted = try await server.send("DELETE", Self.path + "/m249")
                    #expect(deleted.status == 200)
                    try await server.store.compact(at: try await server.store.currentRevision())
                }
            }
        }
    }

    @Test func metadataItemsNameTheirKind() async throws {
        try await TestServer.run { server in
            _ = try await server.send("POST", Self.path, #"{"metadata":{"name":"a"}}"#, headers: Self.json)
            let form = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
            let list = try await server.send("GET", Self.path, headers: ["accept": form])
            #expect(list.text.contains(#""items":[{"kind":"PartialObjectMetadata","apiVersion":"meta.k8s.io/v1","#))
        }
    }

    /// What a selector leaves out is found without decoding: with the same result.
    @Test(arguments: [
        ("spec.nodeName=one", ["a"]), ("spec.nodeName!=one", ["b", "c"]), ("spec.nodeName=", ["c"]),
        ("spec.nodeName=one,status.phase=Running", []), ("spec.nodeName=one,status.phase=Pending", ["a"]),
        ("status.podIP=", ["a", "b", "c"]), ("spec.hostNetwork=false,spec.nodeName=two", ["b"]),
    ])
    func fieldsSelect(_ query: String, _ names: [String]) async throws {
        try await TestServer.run { server in
            for (name, node) in [("a", "one"), ("b", "two"), ("c", "")] {
                let pod = CoreV1.Pod {
                    $0.metadata.name = name
                    $0.metadata.namespace = "default"
                    $0.spec.nodeName = node
                    $0.status.phase = "Pending"
                }
                let key = Array("/registry/pods/default/\(name)".utf8)
                _ = try await server.store.put(key, ObjectEnvelope(pod.underlying).bytes())
            }
            let selector = query.replacing("=", with: "%3D")
            let list = try await server.send("GET", "/api/v1/pods?fieldSelector=" + selector)
            #expect(list["items"]?.array?.compactMap { $0["metadata"]?["name"]?.string } == names)
        }
    }
}

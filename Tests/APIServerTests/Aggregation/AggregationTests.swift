import APIServer
import Core
import Documents
import Identity
import NIOCore
import Store
import Synchronization
import TestSupport
import Testing
import Transport

/// API groups that another server offers, which is a process of its own.
struct AggregationTests {
    static let path = "/apis/apiregistration.k8s.io/v1/apiservices"
    private static let name = "v1alpha1.wardle.example.com"

    /// Runs `body` with a server and one of flunders that it knows of.
    private func run(
        isAggregated: Bool = false,
        store: MemoryStore? = nil,
        _ body: (TestServer, FlunderServer) async throws -> Void
    ) async throws {
        let proxy = try FrontProxy()
        try await FlunderServer.run(proxyAuthority: proxy.authority, isAggregated: isAggregated) { flunders in
            try await TestServer.run(store: store) {
                proxy.configure(&$0)
            } _: { server in
                try await server.register(flunders)
                try await server.availability(Self.name, is: "True Passed all checks passed")
                try await body(server, flunders)
            }
        }
    }

    /// A client that has read the condition does not have to wait until the server's own watch has delivered it.
    @Test func anAvailableServiceIsRoutedAndDiscoveredAtOnce() async throws {
        let store = MemoryStore()
        let key = Array("/registry/apiregistration.k8s.io/apiservices/\(Self.name)".utf8)
        store.state.withLock { $0.laggingKey = key }
        try await self.run(store: store) { server, _ in
            try #require(try await store.get(key, revision: 0).value != nil)
            let form = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
            let groups = try await server.send("GET", "/apis", headers: ["accept": form])
            #expect(groups.text.contains(#""resource":"flunders""#))
            #expect(try await server.send("GET", FlunderServer.flunders).status == 200)
        }
    }

    @Test func requestsReachTheServerAsTheirUsers() async throws {
        try await self.run { server, _ in
            let sent: HTTPHeaders = [
                "x-remote-user": "eve", "x-remote-extra-a": "b", "impersonate-user": "jane",
                "impersonate-group": "system:masters", "impersonate-extra-scopes%2fx": "s",
                "accept": "application/json",
            ]
            let seen = try await server.send("GET", FlunderServer.path + "/headers?a=b%20c", headers: sent)
            #expect(seen["path"]?.string == FlunderServer.path + "/headers?a=b%20c")
            #expect(seen["subject"]?.string?.contains("front-proxy-client") == true)
            let headers = (seen["headers"]?.array ?? []).map { [$0.array?[0].string ?? "", $0.array?[1].string ?? ""] }
            func values(_ name: String) -> [String] { headers.filter { $0[0] == name }.map { $0[1] } }
            #expect(values("x-remote-user") == ["jane"])
            #expect(values("x-remote-group") == ["system:masters", "system:authenticated"])
            #expect(values("x-remote-extra-scopes%2fx") == ["s"])
            #expect(values("x-remote-extra-a").isEmpty)
            #expect(!headers.contains { $0[0].hasPrefix("impersonate") })
            #expect(values("x-forwarded-for") == ["127.0.0.1"])
            #expect(values("audit-id").count == 1)
        }
    }

    /// A client would repeat its request elsewhere, with its token.
    @Test func redirectsAreNotPassedOn() async throws {
        try await self.run { server, _ in
            let answer = try await server.send("GET", FlunderServer.flunders + "/moved")
            #expect(answer.status == 502 && answer.headers.first("location") == nil)
        }
    }

    @Test func objectsAreWrittenReadAndWatched() async throws {
        try await self.run { server, _ in
            func flunder(_ name: String) -> String {
                #"{"apiVersion":"wardle.example.com/v1alpha1","kind":"Flunder","metadata":{"name":"\#(name)"}}"#
            }
            #expect(try await server.send("POST", FlunderServer.flunders, flunder("a")).status == 201)
            let list = try await server.send("GET", FlunderServer.flunders)
            #expect(list["items.0.metadata.name"] == "a")
            let head = HTTPRequestHead(method: "GET", path: FlunderServer.flunders + "?watch=1")
            let watch = try await server.admin.execute(head, timeout: .seconds(20))
            #expect(watch.status == 200)
            var text = ""
            var isSecondMade = false
            for try await bytes in watch.body {
                text += String(decoding: bytes.readableBytesView, as: UTF8.self)
                // The second comes to be only once the first was told, which may take several pieces.
                guard text.contains(#""name": "a""#), !isSecondMade else { continue }
                isSecondMade = true
                let second = try await server.send("POST", FlunderServer.flunders, flunder("b"))
                #expect(second.status == 201, "\(second)")
            }
            #expect(text.contains(#""name": "b""#))
            let missing = try await server.send("GET", FlunderServer.flunders + "/c")
            #expect(missing.status == 404)
            #expect(missing["message"] == "no such flunder")
        }
    }

    @Test func connectionsAreUpgraded() async throws {
        try await self.run { server, _ in
            let client = try server.adminClient(version: .http1)
            let head = HTTPRequestHead(
                method: "GET",
                path: FlunderServer.path + "/echo",
                headers: ["connection": "Upgrade", "upgrade": "SPDY/3.1"]
            )
            let exchange = try await client.open(head)
            let answer = try await exchange.response()
            #expect(answer.status == 101)
            #expect(answer.headers.first("upgrade") == "SPDY/3.1")
            try await exchange.body.write(ByteBuffer(string: "martlet"))
            var text = ""
            for try await bytes in answer.body {
                text += String(decoding: bytes.readableBytesView, as: UTF8.self)
                if text.utf8.count >= 7 { break }
            }
            #expect(text == "teltram")
            try await exchange.body.finish()
            await client.shutdown()
        }
    }

    @Test(arguments: [false, true])
    func discoveryListsWhatTheServerOffers(isAggregated: Bool) async throws {
        try await self.run(isAggregated: isAggregated) { server, _ in
            let form = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
            var version: JSONValue?
            try await eventually {
                let all = try await server.send("GET", "/apis", headers: ["accept": form])
                let group = all["items"]?.array?.first { $0["metadata"]?["name"]?.string == FlunderServer.group }
                version = group?["versions"]?.array?.first
                return version?["freshness"] == "Current"
            }
            let resource = version?["resources"]?.array?.first
            #expect(resource?["resource"] == "flunders")
            #expect(resource?["responseKind"]?["kind"] == "Flunder")
            #expect(resource?["scope"] == "Namespaced")
            #expect(resource?["shortNames"] == ["fl"])
            let parts: JSONValue? = isAggregated ? nil : "status"
            #expect(resource?["subresources"]?.array?.first?["subresource"] == parts)
            let groups = try await server.send("GET", "/apis")
            let names = (groups["groups"]?.array ?? []).compactMap { $0["name"]?.string }
            #expect(names.last == FlunderServer.group)
            let group = try await server.send("GET", "/apis/\(FlunderServer.group)")
            #expect(group["preferredVersion.groupVersion"] == "wardle.example.com/v1alpha1")
            let list = try await server.send("GET", FlunderServer.path)
            #expect(list["resources.0.name"] == "flunders")
            let index = try await server.send("GET", "/openapi/v3")
            let place = index["paths"]?["apis/wardle.example.com/v1alpha1"]?["serverRelativeURL"]?.string ?? ""
            #expect(place == "/openapi/v3/apis/wardle.example.com/v1alpha1?hash=F1")
            let description = try await server.send("GET", place)
            #expect(description["info"]?["title"] == "Flunders")
        }
    }

    /// What both servers define, each in its own words, has two names.
    @Test func oneDescriptionIsOfBothServers() async throws {
        try await self.run { server, _ in
            let kind = "com.example.wardle.v1alpha1.Flunder"
            let metadata = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"
            var document = try await server.send("GET", "/openapi/v2")
            try await eventually {
                document = try await server.send("GET", "/openapi/v2")
                return document.json["definitions"]?[kind] != nil
            }
            let definitions = document.json["definitions"]
            let reference = definitions?[kind]?["properties"]?["metadata"]?["$ref"]
            #expect(reference?.string == "#/definitions/\(metadata)_v2")
            #expect(definitions?["\(metadata)_v2"]?["description"] == "In other words.")
            #expect(definitions?[metadata]?["properties"]?["managedFields"] != nil)
            #expect(definitions?["com.example.Unused"] == nil)
            let paths = document.json["paths"]
            #expect(paths?["\(FlunderServer.path)/namespaces/{namespace}/flunders/{name}"]?["get"] != nil)
            #expect(paths?["/version/"]?["get"]?["responses"]?.object?.isEmpty != true)
            #expect(paths?["/api/v1/pods"] != nil)
            let protobuf = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf"
            let packed = try await server.send("GET", "/openapi/v2", headers: ["accept": protobuf])
            #expect(packed.bytes.firstRange(of: Array(kind.utf8)) != nil)
            #expect(try await server.send("DELETE", "\(Self.path)/\(Self.name)").status == 200)
            try await eventually {
                try await server.send("GET", "/openapi/v2").json["definitions"]?[kind] == nil
            }
        }
    }

    @Test(.needs(TestTools.kubectl))
    func kubectlSeesOneAPI() async throws {
        try await self.run { server, _ in
            try await Kubectl.run(server) { kubectl in
                try await eventually { try await kubectl("api-resources").contains("flunders") }
                let object = "apiVersion: wardle.example.com/v1alpha1\nkind: Flunder\nmetadata: {name: a}\n"
                let made = try await kubectl("create -f -", input: object)
                #expect(made == "flunder.wardle.example.com/a created\n", "\(made)")
                #expect(try await kubectl("get fl -o name") == "flunder.wardle.example.com/a\n")
                let resources = try await kubectl("api-resources --api-group=wardle.example.com --no-headers")
                #expect(
                    resources.split(separator: " ", omittingEmptySubsequences: true).map(String.init)
                        == ["flunders", "fl", "wardle.example.com/v1alpha1", "true", "Flunder\n"]
                )
                let explained = try await kubectl("explain flunder.spec")
                #expect(explained.contains("How it is to flunder."), "\(explained)")
                let services = try await kubectl("get apiservices")
                let lines = services.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }
                #expect(lines.first == ["NAME", "SERVICE", "AVAILABLE", "AGE"])
                #expect(lines.contains { $0.prefix(3) == ["v1.apps", "Local", "True"] })
                #expect(lines.contains { $0.prefix(3) == [Self.name, "wardle/api", "True"] })
                #expect(try await kubectl("delete apiservice \(Self.name)").contains("deleted"))
                try await eventually { try await !kubectl("api-versions").contains("wardle") }
                let gone = try await server.send("GET", FlunderServer.flunders)
                #expect(gone.status == 404)
                #expect(gone.text == "404 page not found\n")
            }
        }
    }
}

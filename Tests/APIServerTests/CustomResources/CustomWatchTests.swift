import Documents
import KubernetesAPI
import Synchronization
import Testing
import Transport

/// Watches of custom resources last as long as the definition that they began under.
struct CustomWatchTests {
    private let tabs = CustomDefinition.tabs
    private let name = CustomDefinition.path + "/crontabs.stable.example.com"

    private func define(_ server: TestServer) async throws {
        try await server.define(CustomDefinition.cronTab())
        let made = try await server.send("POST", self.tabs, CustomDefinition.object("a", spec: #"{"replicas":1}"#))
        #expect(made.status == 201)
    }

    private func change(_ server: TestServer, _ operation: String) async throws {
        let headers: HTTPHeaders = ["content-type": "application/json-patch+json"]
        let changed = try await server.send("PATCH", self.name, "[\(operation)]", headers: headers)
        #expect(changed.status == 200, "\(changed.text)")
    }

    @Test func endWhenTheSchemaChanges() async throws {
        try await TestServer.run { server in
            try await self.define(server)
            var old = try await WatchedEvents(server, self.tabs + "?watch=1")
            let added = try await old.next()
            #expect(added["object"]?["spec"] == ["replicas": 1])
            let version = added["object"]?["metadata"]?["resourceVersion"]?.string ?? ""
            try await self.change(
                server,
                #"{"op":"add","path":"/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/color","#
                    + #""value":{"type":"string","default":"red"}}"#
            )
            #expect(try await old.nextOrEnd() == nil)
            var new = try await WatchedEvents(server, self.tabs + "?watch=1&resourceVersion=\(version)")
            #expect(try await server.mergePatch(self.tabs + "/a", #"{"spec":{"replicas":2}}"#).status == 200)
            let modified = try await new.next()
            #expect(modified["type"] == "MODIFIED")
            #expect(modified["object"]?["spec"] == ["color": "red", "replicas": 2])
        }
    }

    @Test func endWhenTheVersionIsServedNoMore() async throws {
        try await TestServer.run { server in
            try await self.define(server)
            var old = try await WatchedEvents(server, self.tabs + "?watch=1")
            _ = try await old.next()
            try await self.change(
                server,
                #"{"op":"add","path":"/spec/versions/-","value":{"name":"v2","served":true,"storage":false,"#
                    + #""schema":{"openAPIV3Schema":{"type":"object"}}}},"#
                    + #"{"op":"replace","path":"/spec/versions/0/served","value":false}"#
            )
            #expect(try await old.nextOrEnd() == nil)
            #expect(try await server.send("GET", self.tabs + "?watch=1").status == 404)
        }
    }

    @Test func outlastWhatConcernsTheDefinitionAlone() async throws {
        try await TestServer.run { server in
            try await self.define(server)
            var events = try await WatchedEvents(server, self.tabs + "?watch=1")
            _ = try await events.next()
            _ = try await server.mergePatch(self.name, #"{"metadata":{"labels":{"a":"b"}}}"#)
            let other = CustomDefinition.cronTab().replacing("crontab", with: "slot").replacing("CronTab", with: "Slot")
                .replacing(#"["ct"]"#, with: "[]")
            try await server.define(other)
            _ = try await server.mergePatch(self.tabs + "/a", #"{"spec":{"replicas":2}}"#)
            #expect(try await events.next()["object"]?["spec"] == ["replicas": 2])
        }
    }

    @Test(arguments: [false, true])
    func tellTheEndOfAllObjectsBeforeTheirOwn(cacheLags: Bool) async throws {
        try await TestServer.run { server in
            let prefix = Array("/registry/stable.example.com/crontabs/".utf8)
            if cacheLags { server.store.state.withLock { $0.slowPrefix = prefix } }
            try await self.define(server)
            var events = try await WatchedEvents(server, self.tabs + "?watch=1")
            _ = try await events.next()
            #expect(try await server.send("DELETE", self.name).status == 200)
            let gone = try await events.next()
            #expect(gone["type"] == "DELETED")
            #expect(gone["object"]?["metadata"]?["name"] == "a")
            #expect(try await events.nextOrEnd() == nil)
            #expect(try await server.send("GET", self.tabs).status == 404)
        }
    }
}

import KubernetesClient
import TestSupport
import Testing

struct ObjectFeedTests {
    private let log = CapturedLog()

    private func client(_ server: ScriptedServer) -> KubernetesClient {
        KubernetesClient(transport: server, logger: self.log.logger)
    }

    private func feed(_ server: ScriptedServer) -> ObjectFeed<String> {
        ObjectFeed(InformerScope(Widget.self), client: self.client(server)) { ObjectMetadata.of($0).name }
    }

    private func events(_ count: Int, of server: ScriptedServer) async throws -> [String] {
        try await self.client(server).watch(Widget.self).prefix(count).reduce([]) {
            $0 + ["\($1.type) \($1.object.metadata.name)"]
        }
    }

    @Test func aWatchIsResumedAndLostHistoryIsListed() async throws {
        let server = ScriptedServer([
            .event("ADDED", Widget.json("a", at: 2)), .expired, .list(at: 7, Widget.json("b", at: 6)),
            .event("DELETED", Widget.json("b", at: 8)),
        ])
        var seen: [[String]] = []
        try await self.feed(server).wait(from: "1", clock: SystemWallClock()) { change in
            seen.append(change.present)
            return change.present.isEmpty
        }
        #expect(seen == [["a"], ["b"], []])
        #expect(server.versions == ["1", "2", "list", "7"])
    }

    @Test func aWaitEndsWithAnyOtherFailure() async {
        await #expect(throws: ClientError.self) {
            try await self.feed(ScriptedServer([])).wait(clock: SystemWallClock()) { _ in false }
        }
    }

    @Test func aNewListGivesOnlyTheDifferences() async throws {
        let same = Widget.json("same", at: 1)
        let server = ScriptedServer([
            .list(at: 4, Widget.json("changed", at: 2), Widget.json("gone", at: 3), Widget.json("remade", at: 4), same),
            .status(429), .expired,
            .list(at: 9, Widget.json("changed", at: 5), Widget.json("remade", at: 7, uid: "2"), same),
            .status(403), .event("ADDED", Widget.json("new", at: 10)),
        ])
        let events = try await self.events(9, of: server)
        #expect(
            Array(events[4...]) == ["deleted gone", "modified changed", "deleted remade", "added remade", "added new"]
        )
        #expect(server.versions == ["list", "4", "4", "list", "9", "9"])
        #expect(self.log.text.contains("the watch has expired"))
    }

    @Test func aRejectionAtTheStartIsThrown() async {
        let server = ScriptedServer([.status(503), .list(at: 1), .status(403)])
        let error = await #expect(throws: StatusError.self) { try await self.events(1, of: server) }
        #expect(error?.code == 403)
    }

    @Test(arguments: [0, JSONParser.depthMax])
    func anObjectThatDoesNotDecodeHoldsUpNoOther(depth: Int) async throws {
        let size = String(repeating: "[", count: depth) + #""}\"\\""# + String(repeating: "]", count: depth)
        let server = ScriptedServer([
            .list(at: 2, Widget.json("bad-item", at: 1, size: size), Widget.json("good", at: 2)),
            .event("ADDED", Widget.json("bad-event", at: 3, size: size)),
            .event("MODIFIED", Widget.json("bad-item", at: 4)),
        ])
        #expect(try await self.events(2, of: server) == ["added good", "added bad-item"])
        #expect(self.log.text.contains("bad-item") && self.log.text.contains("bad-event"))
    }

    @Test func anOptionalTypeIsWatchedInItsServedVersion() async throws {
        let server = ScriptedServer([.status(404), .list(at: 1, Widget.json("a", at: 1))])
        let informers = SharedInformers(client: KubernetesClient(transport: server))
        informers.serve(InformerScope(Widget.self), inAnyOf: ["v1", "v1beta1"])
        async let _ = informers.run()
        await informers.waitForSync()
        #expect(informers.servedResource(for: Widget.resource).version == "v1beta1")
        #expect(informers.world.list(Widget.self).count == 1)
    }

    @Test func theAnswersOfAProxyDeleteNothing() async throws {
        let widget = Widget.json("a", at: 1)
        let lost = Result<APIResponse, any Error>.status(404)
        let server = ScriptedServer([.list(at: 1, widget), .expired, .status(200, "{}"), lost, lost, lost])
        let informers = SharedInformers(client: self.client(server))
        let widgets = try informers.informer(Widget.self)
        async let _ = informers.run()
        try await eventually { server.versions.count > 6 }
        #expect(widgets.count == 1)
    }

    @Test func aRestoredBackupReplacesTheCache() async throws {
        let server = ScriptedServer([
            .list(at: 100, Widget.json("a", at: 99), Widget.json("b", at: 100)), .status(200, "junk"),
            .list(at: 5, Widget.json("a", at: 3)), .event("MODIFIED", Widget.json("a", at: 6)),
        ])
        let informers = SharedInformers(client: self.client(server))
        let widgets = try informers.informer(Widget.self)
        async let _ = informers.run()
        try await eventually { widgets.list().map(\.metadata.resourceVersion) == ["6"] }
    }

    @Test func aPageThatComesAgainEndsTheList() async {
        let server = ScriptedServer((0..<3).map { _ in .status(200, #"{"metadata":{"continue":"same"},"items":[]}"#) })
        await #expect(throws: ClientError.self) { for try await _ in self.client(server).pages(of: Widget.self) {} }
        #expect(server.versions.count == 2)
    }
}

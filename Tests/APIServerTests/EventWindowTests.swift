import KubernetesAPI
import NIOCore
import Store
import Testing
import Wire

@testable import APIServer

@Suite struct EventWindowTests {
    private static func event(_ revision: Int64, bytes: Int = 10) throws -> WatchCacheEvent {
        let resource = GroupVersionResource(group: "", version: "v1", resource: "configmaps")
        let definition = try #require(ResourceRegistry.builtIn.resource(resource))
        let codec = try #require(StorageCodec(definition))
        let value = StoredValue(
            key: Array("/registry/configmaps/a/b".utf8),
            value: [UInt8](repeating: 0, count: bytes),
            createRevision: 1,
            modRevision: revision,
            version: 1
        )
        return WatchCacheEvent(StoreEvent(kind: .put, value: value, previous: nil), codec: codec)
    }

    private func revisions(_ read: EventWindow.Read) -> [Int64]? {
        if case .events(let events, _) = read { events.map(\.revision) } else { nil }
    }

    /// True if the event has kept no encoding, so that one has to be made.
    private func encodes(_ event: WatchCacheEvent) -> Bool {
        var isMade = false
        let key = WatchCacheEvent.EncodingKey(type: .added, representation: .json, schema: CoreV1.ConfigMap.schema)
        _ = event.encoding(key) {
            isMade = true
            return ByteBuffer()
        }
        return isMade
    }

    @Test func theOldestChangesGoWhenTheirBytesAreTooMany() throws {
        let limits = EventWindow.Limits(eventsMax: 1_000, bytesMax: 100, readyMax: 1_000)
        var window = EventWindow(startingAt: 1, limits: limits)
        // Up to twice the size all are there.
        for revision in 2...6 { window.append([try Self.event(Int64(revision), bytes: 40)], revision: Int64(revision)) }
        #expect(self.revisions(window.read(after: 1)) == [2, 3, 4, 5, 6])
        window.append([try Self.event(7, bytes: 40)], revision: 7)
        #expect(window.floor == 5)
        #expect(self.revisions(window.read(after: 5)) == [6, 7])
        guard case .expired(oldest: 5) = window.read(after: 4) else {
            Issue.record("a cursor before the window is not told so")
            return
        }
    }

    @Test func changesOfOneRevisionGoTogether() throws {
        var window = EventWindow(startingAt: 1, limits: EventWindow.Limits(eventsMax: 2, bytesMax: 1_000, readyMax: 2))
        window.append([try Self.event(2), try Self.event(3), try Self.event(3)], revision: 3)
        window.append([try Self.event(4), try Self.event(5)], revision: 5)
        #expect(window.floor == 3)
        #expect(self.revisions(window.read(after: 3)) == [4, 5])
    }

    @Test func whatWasMadeOfOldChangesIsLetGo() throws {
        var window = EventWindow(
            startingAt: 1,
            limits: EventWindow.Limits(eventsMax: 100, bytesMax: 1_000, readyMax: 2)
        )
        let events = try (2...5).map { try Self.event($0) }
        #expect(events.allSatisfy { self.encodes($0) && !self.encodes($0) })
        for event in events { window.append([event], revision: event.revision) }
        #expect(events.map { self.encodes($0) } == [true, true, false, false])
        #expect(self.encodes(events[0]), "nothing is kept of an old change")
    }

    @Test func changesGoWithAgeThoughTheWindowIsNotFull() throws {
        var window = EventWindow(startingAt: 1, limits: EventWindow.Limits(eventsMin: 2, ageMax: 2))
        let events = try (2...7).map { try Self.event($0) }
        #expect(events.allSatisfy { self.encodes($0) })
        window.append(Array(events[..<3]), revision: 4)
        window.age()
        window.append(Array(events[3...]), revision: 7)
        window.age()
        #expect(events.map { self.encodes($0) } == [true, true, true, false, false, false])
        #expect(self.revisions(window.read(after: 1)) == [2, 3, 4, 5, 6, 7])
        window.age()
        #expect(self.revisions(window.read(after: 3)) == nil)
        #expect(self.revisions(window.read(after: 4)) == [5, 6, 7])
        for _ in 0..<5 { window.age() }
        #expect(self.revisions(window.read(after: 4)) == nil)
        #expect(self.revisions(window.read(after: 5)) == [6, 7], "the newest stay for a slow watcher")
    }
}

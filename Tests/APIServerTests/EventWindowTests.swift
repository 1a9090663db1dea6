import KubernetesAPI
import NIOCore
import Store
import TestSupport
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

    /// Appends a change for each size, each in a batch of its own.
    private func append(_ sizes: [Int], to window: inout EventWindow, freeBytes: Int = 1 << 20) throws {
        for size in sizes {
            let revision = window.revision + 1
            window.append([try Self.event(revision, bytes: size)], revision: revision, freeBytes: freeBytes)
        }
    }

    @Test func theOldestChangesGoWhenTheBudgetIsSpent() throws {
        var window = EventWindow(startingAt: 1, limits: EventWindow.Limits(bytesMin: 80))
        try self.append([40, 40, 40, 40], to: &window)
        try self.append([40], to: &window, freeBytes: 0)
        #expect(self.revisions(window.read(after: 2)) == [3, 4, 5, 6])
        try self.append([40], to: &window, freeBytes: -1_000)
        #expect(self.revisions(window.read(after: 5)) == [6, 7])
        #expect(window.floor == 5 && window.bytes == 80)
        guard case .behind = window.read(after: 4), case .behind = window.read(after: 0) else {
            Issue.record("a cursor before the window is not told so")
            return
        }
    }

    @Test func largeChangesHaveALimitOfTheirOwn() throws {
        var window = EventWindow(startingAt: 1, limits: EventWindow.Limits(largeBytesMin: 50, largeBytesMax: 100))
        try self.append([50, 40, 40, 40, 50], to: &window)
        #expect(window.floor == 1)
        try self.append([50], to: &window)
        #expect(window.floor == 2)
        try self.append([500], to: &window)
        #expect(self.revisions(window.read(after: 7)) == [8] && window.bytes == 500, "the newest stays in any case")
    }

    @Test func changesOfOneRevisionGoTogether() throws {
        var window = EventWindow(startingAt: 1, limits: EventWindow.Limits(eventsMax: 3, readyMax: 2))
        window.append([try Self.event(2), try Self.event(3), try Self.event(3)], revision: 3, freeBytes: 1_000)
        window.append([try Self.event(4), try Self.event(5)], revision: 5, freeBytes: 1_000)
        #expect(window.floor == 3)
        #expect(self.revisions(window.read(after: 3)) == [4, 5])
    }

    @Test func theNewestChangesStayOnlyIfTheyAreSmall() throws {
        var window = EventWindow(startingAt: 1, limits: EventWindow.Limits(bytesMin: 100, ageMax: 1))
        try self.append([40, 40, 40, 40], to: &window)
        for _ in 0..<2 { window.age() }
        #expect(window.bytes == 80)
    }

    @Test func whatWasMadeOfOldChangesIsLetGo() throws {
        var window = EventWindow(
            startingAt: 1,
            limits: EventWindow.Limits(eventsMax: 100, readyMax: 2)
        )
        let events = try (2...5).map { try Self.event($0) }
        #expect(events.allSatisfy { self.encodes($0) && !self.encodes($0) })
        for event in events { window.append([event], revision: event.revision, freeBytes: 0) }
        #expect(events.map { self.encodes($0) } == [true, true, false, false])
        #expect(self.encodes(events[0]), "nothing is kept of an old change")
    }

    @Test func changesGoWithAgeThoughTheWindowIsNotFull() throws {
        var window = EventWindow(startingAt: 1, limits: EventWindow.Limits(eventsMin: 2, ageMax: 2))
        let events = try (2...7).map { try Self.event($0) }
        #expect(events.allSatisfy { self.encodes($0) })
        window.append(Array(events[..<3]), revision: 4, freeBytes: 0)
        window.age()
        window.append(Array(events[3...]), revision: 7, freeBytes: 0)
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

    @Test func aQuietWindowKeepsItsChangesButNotTheirObjects() throws {
        var window = EventWindow(startingAt: 1, limits: EventWindow.Limits(ageMax: 1))
        var events = [try Self.event(2, bytes: 7), try Self.event(3, bytes: 9)]
        let deletion = StoreEvent(
            kind: .delete,
            value: try Self.event(4).change.value,
            previous: events[1].change.value
        )
        events.append(WatchCacheEvent(deletion, codec: events[0].codec))
        let changes = events.map(\.change)
        window.append(events, revision: 4, freeBytes: 0)
        for _ in 0..<3 { window.age() }
        let isReleased = isKnownUniquelyReferenced(&events[0])
        #expect(isReleased)
        window.append([], revision: 6, freeBytes: 0)
        #expect(window.lastChange == 4)
        #expect(self.revisions(window.read(after: 2)) == [3, 4])
        window.append([try Self.event(7)], revision: 7, freeBytes: 0)
        guard case .events(let read, _) = window.read(after: 1) else { throw TestFailure("the changes are gone") }
        #expect(read.dropLast().map(\.change) == changes)
        #expect(window.bytes == 45)
    }

    @Test func manyWatchersShareEncodingsForLonger() throws {
        var window = EventWindow(startingAt: 1)
        let event = try Self.event(2)
        window.append([event], revision: 2, freeBytes: 1_000)
        #expect(self.encodes(event))
        for _ in 0..<4 { window.age(slowly: true) }
        #expect(!self.encodes(event))
        window.age(slowly: true)
        #expect(self.encodes(event))
    }

    @Test(arguments: [(isCrowded: false, kept: 1), (isCrowded: true, kept: 16)])
    func steadyChangesStayLongOnlyForManyWatchers(isCrowded: Bool, kept: Int) throws {
        var window = EventWindow(startingAt: 1, limits: EventWindow.Limits(eventsMin: 0))
        for revision: Int64 in 2...40 {
            window.append([try Self.event(revision, bytes: 100)], revision: revision, freeBytes: 1_000)
            window.age(slowly: isCrowded)
        }
        #expect(window.bytes == 100 * kept)
    }
}

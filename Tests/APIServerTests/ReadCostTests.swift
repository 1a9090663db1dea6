import APIRules
import Core
import Documents
import KubernetesAPI
import Logging
import NIOCore
import Store
import Synchronization
import TestSupport
import Testing
import Wire

@testable import APIServer

/// Counts the objects that lists and watches load and decode, and checks that the savings never change an answer.
struct ReadCostTests {
    private static let tabs = CustomDefinition.tabs
    private static let deployments = "/apis/apps/v1/namespaces/default/deployments"
    private static let pods = "/api/v1/namespaces/default/pods"
    private static let encrypted = "/api/v1/namespaces/default/secrets"
    private static let metadata = #"""
        ,"namespace":"default","uid":"u","generation":2,"finalizers":["f"],"annotations":{"a":"{\"labels\":<é>"},
        "ownerReferences":[{"apiVersion":"v1","kind":"K","name":"n","uid":"o","controller":true}],
        "managedFields":[{"manager":"m","operation":"Apply","apiVersion":"v1","fieldsType":"FieldsV1",
        "fieldsV1":{"k:{\"name\":\"a\"}":{}}},{"manager":"n","subresource":"status","time":"2024-02-29T12:00:01Z"}]
        """#

    private let store = CountingStore()
    private let clock = ManualWallClock()
    private let service: ResourceService

    init() throws {
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let encryption = try EncryptionAtRestTests.ofSecrets(clock: self.clock, logger: logger)
        self.service = ResourceService(
            stored: StoredObjects(
                catalog: ResourceCatalog(),
                store: EncryptedStore(base: self.store, encryption: encryption),
                eventLeases: EventLeases(clock: self.clock),
                servers: RemoteServers(logger: logger),
                routesToEndpoints: false,
                clock: self.clock
            ),
            watchCaches: WatchCaches(store: self.store, budget: CacheBudget(), clock: self.clock, logger: logger),
            admission: AdmissionChain(steps: []),
            features: FeatureGates(),
            clock: self.clock,
            random: SeededGenerator(seed: 1),
            logger: logger
        )
        try self.define(CustomDefinition.spec)
    }

    private func define(_ spec: String) throws {
        let text = CustomDefinition.cronTab(spec: spec, version: #","selectableFields":[{"jsonPath":".spec.image"}]"#)
        var definition = try APIExtensionsV1.CustomResourceDefinition(json: Array(text.utf8))
        definition.status = DefinitionStatus.accepting(definition, among: [], now: self.clock.now())
        let schemas = CompressedSchemas(of: definition).makeSchemas()
        self.service.stored.catalog.replace(custom: ResourceDefinition.custom(definition, schemas: schemas))
    }

    private func call(_ target: String) throws -> ResourceCall {
        try self.service.resolve(ServerRequest(method: "GET", target: target, time: self.clock.now()))
    }

    @discardableResult
    private func put(_ name: String, app: String, spec: String = #"{"replicas":1}"#, at path: String) async throws
        -> StoredValue
    {
        let codec = try self.call(path).codec
        let text = CustomDefinition.object(name, spec: spec, more: Self.metadata)
        var object = try Message(codec.definition.schema, json: Array(text.utf8))
        object.objectMeta.labels = ["app": app]
        object.objectMeta.creationTimestamp = MetaV1.Time(self.clock.now())
        let key = codec.keys.key(namespace: "default", name: name)
        _ = try await self.service.store.put(key, codec.encode(object))
        return try #require(try await self.store.get(key).value)
    }

    private func fill(_ path: String) async throws {
        for name in ["a", "b", "c"] { try await self.put(name, app: name, at: path) }
    }

    private struct Listed {
        var json: JSONValue
        var loaded: Int
        var decoded: Int

        var items: [JSONValue] { (self.json["items"] ?? self.json["rows"])?.array ?? [] }
        var names: [String] { self.items.compactMap { $0["metadata"]?["name"]?.string } }
    }

    private func list(_ target: String, as form: Representation.Form = .object) async throws -> Listed {
        let call = try self.call(target)
        let response = try await self.service.list(call, self.service.encoder(call, Representation(form: form)))
        guard case .whole(let body) = response.body else { throw TestFailure("the list is too long") }
        return Listed(
            json: try JSONParser.parse(Array(buffer: body)),
            loaded: self.store.loaded.exchange(0, ordering: .relaxed),
            decoded: call.codec.decodeCount.load(ordering: .relaxed)
        )
    }

    @Test(arguments: [Self.tabs, Self.deployments])
    func listsDecodeNothing(_ path: String) async throws {
        try await self.fill(path)
        let whole = try await self.list(path)
        let partial = try await self.list(path, as: .partialMetadataList)
        let named = try await self.list(path + "?fieldSelector=metadata.name!%3Db")
        let table = try await self.list(path, as: .table(.metadata))
        #expect([whole.decoded, partial.decoded, named.decoded, table.decoded] == [0, 0, 0, 0])
        #expect(partial.items.map { $0["metadata"]?.sorted } == whole.items.map { $0["metadata"]?.sorted })
        #expect(whole.names == ["a", "b", "c"] && named.names == ["a", "c"])
    }

    @Test(arguments: [Self.tabs, Self.deployments, Self.encrypted])
    func selectorsLoadOnlyWhatMatchesOrHasChanged(_ path: String) async throws {
        try await self.fill(path)
        let first = try await self.list(path + "?labelSelector=app%3Da")
        #expect(first.names == ["a"] && first.loaded == 3 && first.decoded == 0)
        #expect(try await self.list(path + "?labelSelector=none").loaded == 0)
        let revision = try await self.store.currentRevision()
        try await self.put("c", app: "b", at: path)
        let query = path + "?labelSelector=app%3Db"
        let changed = try await self.list(query)
        #expect(changed.names == ["b", "c"] && changed.loaded == 2)
        #expect(try await self.list(query + "&resourceVersionMatch=Exact&resourceVersion=\(revision)").names == ["b"])
    }

    @Test(arguments: ["a", "b", "c", "none"])
    func skippingDoesNotChangeContinueTokens(_ app: String) async throws {
        try await self.fill(Self.tabs)
        let query = Self.tabs + "?limit=1&labelSelector=app%3D" + app
        let first = try await self.list(query)
        #expect((first.json["metadata"]?["continue"]?.string ?? "").isEmpty == (app == "c" || app == "none"))
        _ = try await self.list(Self.tabs + "?labelSelector=none")
        #expect(try await self.list(query).json == first.json)
    }

    @Test func aLongSelectorSkipsPageByPage() async throws {
        try await self.fill(Self.tabs)
        let values = (0..<5_000).map { "v\($0)" }.joined(separator: ",")
        _ = try await self.list(Self.tabs + "?labelSelector=none")
        let list = try await self.list(Self.tabs + "?labelSelector=app%20in%20(c,\(values))")
        #expect(list.names == ["c"] && list.loaded > 1)
    }

    @Test func tablesDecodeOnlyWhatHasChangedWhileTheirAgesGoOn() async throws {
        try await self.fill(Self.deployments)
        #expect(try await self.list(Self.deployments, as: .table(.object)).decoded == 3)
        self.clock.advance(by: .seconds(7))
        try await self.put("b", app: "b", at: Self.deployments)
        let table = try await self.list(Self.deployments, as: .table(.object))
        #expect(table.decoded == 1)
        #expect(table.items.compactMap { $0["cells"]?.array?[4].string } == ["7s", "0s", "7s"])
        #expect(try await self.list(Self.deployments, as: .table(.none)).items.first?["object"] == .some(.null))
    }

    @Test(arguments: [Self.tabs, Self.deployments, Self.pods], [Table.Include.none, .metadata])
    func rowsOfStoredBytesAreThoseOfDecodedObjects(_ path: String, _ include: Table.Include) async throws {
        let pod = #""nodeName":"n","containers":[{"name":"a","image":"i","args":["x"]},{"name":"b"}]"#
        let spec = #"{"replicas":2,"cronSpec":"<*>",\#(pod),"template":{"spec":{\#(pod)}}}"#
        let stored = try await self.put("a", app: "a", spec: spec, at: path)
        let codec = try self.call(path).codec
        let now = self.clock.now()
        let table = codec.definition.table(include, now: now)
        let row = try #require(codec.row(of: stored, in: table)).text(at: now)
        let expected = table.row(try codec.decode(stored))
        #expect(String(decoding: row, as: UTF8.self) == String(decoding: expected, as: UTF8.self))
    }

    @Test func aChangedDefinitionPrunesAndDefaultsAtOnce() async throws {
        try await self.fill(Self.tabs)
        let query = Self.tabs + "?fieldSelector=spec.image%3Dnew"
        #expect(try await self.list(Self.tabs).items.first?["spec"] == ["replicas": 1])
        #expect(try await self.list(query).names.isEmpty)
        let before = try await self.list(Self.tabs, as: .table(.metadata))
        #expect(before.items.first?["cells"] == ["a", .null, 1, "0s"])
        try self.define(#"{"type":"object","properties":{"image":{"type":"string","default":"new"}}}"#)
        for isFirst in [true, false] {
            let list = try await self.list(query)
            let table = try await self.list(Self.tabs, as: .table(.metadata))
            #expect(list.items.first?["spec"] == ["image": "new"])
            #expect(table.items.first?["cells"] == ["a", .null, .null, "0s"])
            #expect([list.decoded, table.decoded] == (isFirst ? [6, 3] : [0, 0]))
        }
    }

    @Test func itemsGoWhenNoListAsksForThem() async throws {
        let cache = self.service.stored.listCache
        let share = self.service.stored.budget.lists
        try await self.fill(Self.tabs)
        _ = try await self.list(Self.tabs + "?labelSelector=none")
        let labelBytes = share.usedBytes
        for _ in 0..<2 {
            _ = try await self.list(Self.tabs)
            cache.sweep()
            #expect(share.usedBytes > labelBytes)
        }
        cache.sweep()
        #expect(share.usedBytes == labelBytes && labelBytes > 0)
    }

    @Test func theCacheStaysWithinItsLimit() throws {
        let cache = ListCache(budget: CacheBudget.Share(bytesMax: 90_000))
        let definition = try self.call(Self.tabs).definition
        func kept(_ field: String) -> Int {
            let section: ListCache.Section<Int> = cache.section(.field(field), of: definition)
            return (UInt8(0)..<10).count { number in
                let key = [number]
                let stored = StoredValue(key: key, value: [], createRevision: 1, modRevision: 1, version: 1)
                _ = section.value(for: stored, size: { _ in 10_000 }, make: { Int(number) })
                return section.known(key: key.span, revision: 1) == Int(number)
            }
        }
        #expect(["a", "b", "c"].map(kept) == [4, 4, 0])
        cache.clear()
        #expect(["c", "b", "a"].map(kept) == [4, 4, 0])
        cache.keep(custom: [])
        #expect(kept("a") == 4)
    }

    @Test(arguments: [
        (Self.pods, "fieldSelector=spec.nodeName", 0), (Self.pods, "labelSelector=app", 0),
        (Self.tabs, "labelSelector=app", 0), (Self.tabs, "fieldSelector=spec.image", 2),
    ])
    func anEventConcernsOnlyTheWatchersThatMatch(_ path: String, _ selector: String, _ decodes: Int) async throws {
        let old = try await self.put("a", app: "old", spec: #"{"image":"old","nodeName":"old"}"#, at: path)
        let new = try await self.put("a", app: "new", spec: #"{"image":"new","nodeName":"new"}"#, at: path)
        let codec = try self.call(path).codec
        let event = WatchCacheEvent(StoreEvent(kind: .put, value: new, previous: old), codec: codec)
        let concerned = try ["old", "new", "other"].filter { value in
            let call = try self.call("\(path)?\(selector)%3D\(value)")
            let selector = try ObjectSelector(call)
            let conditions = FieldCondition.all(of: selector.fields, in: call)
            let attributes = WatchWaiters.Attributes(fields: Set(conditions.map(\.field)), hasLabels: true)
            return event.interests(in: attributes)?.contains(WatchInterest(selector, conditions: conditions, of: call))
                ?? true
        }
        let decoded = codec.decodeCount.load(ordering: .relaxed)
        #expect(concerned == ["old", "new"] && decoded == decodes)
    }
}

/// A store that shows its values as the embedded one does, and counts those that it loads for that.
private final class CountingStore: StoreLayer {
    let base: any KeyValueStore = MemoryStore()
    let loaded = Atomic(0)

    func show(
        start: [UInt8],
        end: [UInt8],
        revision: Int64,
        skipping isSkipped: (_ key: Span<UInt8>, _ modRevision: Int64) -> Bool,
        _ body: (_ key: Span<UInt8>, _ value: Span<UInt8>, _ modRevision: Int64) -> Bool
    ) async throws -> Int64? {
        let page = try await self.base.list(start: start, end: end, limit: 0, revision: revision)
        for stored in page.values {
            let key = stored.key
            let value = stored.value
            if isSkipped(key.span, stored.modRevision) { continue }
            self.loaded.wrappingAdd(1, ordering: .relaxed)
            guard body(key.span, value.span, stored.modRevision) else { break }
        }
        return page.revision
    }

    func get(_ key: [UInt8], revision: Int64) async throws -> ReadOutcome {
        try await self.base.get(key, revision: revision)
    }

    func list(start: [UInt8], end: [UInt8], limit: Int, revision: Int64) async throws -> ListPage {
        try await self.base.list(start: start, end: end, limit: limit, revision: revision)
    }

    func put(_ key: [UInt8], _ value: [UInt8], expectedModRevision: Int64?, lease: Int64) async throws -> PutOutcome {
        try await self.base.put(key, value, expectedModRevision: expectedModRevision, lease: lease)
    }

    func delete(_ key: [UInt8], expectedModRevision: Int64?) async throws -> DeleteOutcome {
        try await self.base.delete(key, expectedModRevision: expectedModRevision)
    }

    func watch(start: [UInt8], end: [UInt8], from revision: Int64) async throws -> StoreWatch {
        try await self.base.watch(start: start, end: end, from: revision)
    }
}

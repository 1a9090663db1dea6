internal import Core
internal import KubernetesAPI
internal import Store
internal import Synchronization

/// An index of a kind's objects by the value of one string field.
final class FieldIndex: Sendable {
    private struct State {
        /// The field value of each key, and the keys of each value.
        var texts: [[UInt8]: String] = [:]
        var keys: [String: Set<[UInt8]>] = [:]
        /// The revision up to which the index is complete.
        var revision: Int64 = 0
        /// Nil while it does not follow the store.
        var watch: StoreWatch?
        /// The tasks that wait for the index to advance.
        var waiters: [CheckedContinuation<Void, Never>] = []

        mutating func set(_ key: [UInt8], _ text: String?) {
            guard self.texts[key] != text else { return }
            if let old = self.texts.removeValue(forKey: key) { self.keys.remove(key, from: old) }
            guard let text else { return }
            self.texts[key] = text
            self.keys[text, default: []].insert(key)
        }
    }

    private static let pauseAfterFailure = Duration.milliseconds(100)
    private static let catchUpsMax = 32

    /// The indexed field, as field selectors name it.
    let field: String
    let codec: StorageCodec
    private let path: MessagePath
    private let store: any KeyValueStore
    private let clock: any WallClock
    private let state = Mutex(State())

    /// Nil where there is no such kind or no such field.
    init?(_ field: String, of definition: ResourceDefinition?, in store: any KeyValueStore, clock: any WallClock) {
        guard let codec = definition.flatMap({ StorageCodec($0) }),
            let path = MessagePath(codec.definition.schema, field)
        else { return nil }
        self.field = field
        self.codec = codec
        self.path = path
        self.store = store
        self.clock = clock
    }

    /// Returns the objects with this value in the field, sorted by key, as of the latest revision.
    func find(_ text: String) async throws -> (values: [StoredValue], revision: Int64) {
        let newest = try await self.store.currentRevision()
        // Older changes may arrive first, and waiting again costs far less than a scan.
        for _ in 0..<Self.catchUpsMax {
            guard self.state.withLock({ $0.watch != nil && $0.revision < newest }) else { break }
            await self.catchUp()
        }
        let known = self.state.withLock { state in
            state.watch != nil && state.revision >= newest ? (state.keys[text] ?? [], state.revision) : nil
        }
        guard let (keys, revision) = known else { return try await self.scan { $1 == text } }
        var values: [StoredValue] = []
        for key in keys.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
            if let value = try await self.store.get(key, revision: revision).value { values.append(value) }
        }
        return (values, revision)
    }

    /// Requests a progress notification from the store, and waits for it.
    private func catchUp() async {
        await withCheckedContinuation { continuation in
            let watch = self.state.withLock { state in
                if state.watch != nil { state.waiters.append(continuation) }
                return state.watch
            }
            guard let watch else { return continuation.resume() }
            watch.requestProgress()
        }
    }

    /// Follows the store until the task is cancelled.
    func run() async {
        while !Task.isCancelled {
            do {
                try await self.follow()
            } catch {
                // The index has fallen behind, or the store failed: start over. Until then lookups scan all objects.
            }
            let waiters = self.state.withLock { state in
                defer { state = State() }
                return state.waiters
            }
            for waiter in waiters { waiter.resume() }
            try? await self.clock.sleep(for: Self.pauseAfterFailure)
        }
    }

    private func follow() async throws {
        var fresh = State()
        fresh.revision = try await self.scan { key, text in
            fresh.set(key, text)
            return false
        }.revision
        let range = self.codec.keys.range(namespace: nil)
        let watch = try await self.store.watch(start: range.start, end: range.end, from: fresh.revision + 1)
        defer { watch.cancel() }
        fresh.watch = watch
        self.state.withLock { $0 = fresh }
        for try await batch in watch {
            let changes = try batch.events.map { event in
                (event.value.key, event.kind == .put ? try self.text(of: event.value) : nil)
            }
            let waiters = self.state.withLock { state in
                for (key, text) in changes { state.set(key, text) }
                state.revision = max(state.revision, batch.revision)
                defer { state.waiters = [] }
                return state.waiters
            }
            for waiter in waiters { waiter.resume() }
        }
    }

    /// Looks at every object, all as of one revision; returns those that are wanted.
    private func scan(
        _ isWanted: (_ key: [UInt8], _ text: String) -> Bool
    ) async throws -> (values: [StoredValue], revision: Int64) {
        let range = self.codec.keys.range(namespace: nil)
        var values: [StoredValue] = []
        let revision = try await self.store.visit(start: range.start, end: range.end) { value in
            if isWanted(value.key, try self.text(of: value)) { values.append(value) }
        }
        return (values, revision)
    }

    /// The value of the indexed field in an object.
    func text(of value: StoredValue) throws -> String {
        if let text = StoredFields.text(of: value.value, at: self.path) { return text }
        return self.codec.definition.selectableText(of: self.field, in: try self.codec.decode(value)) ?? ""
    }
}

internal import Documents
internal import KubernetesAPI
internal import Store

/// A view of a custom resource's store in one API version. The conversion webhook converts objects to that version when
/// they are read, and to the storage version when they are written.
struct ConvertedStore: StoreLayer {
    let base: any KeyValueStore
    let converter: CustomConverter

    /// True if an object is stored in another version than the storage version, which its converted form does not show.
    func isOutdated(_ key: [UInt8]) async throws -> Bool {
        guard let stored = try await self.base.get(key, revision: ReadRevision.newest).value else { return false }
        return try JSONParser.parse(stored.value)["apiVersion"]?.string != self.converter.definition.storageVersion
    }

    func get(_ key: [UInt8], revision: Int64) async throws -> ReadOutcome {
        var outcome = try await self.base.get(key, revision: revision)
        outcome.value = try await self.converter.read(outcome.value)
        return outcome
    }

    func list(start: [UInt8], end: [UInt8], limit: Int, revision: Int64) async throws -> ListPage {
        var page = try await self.base.list(start: start, end: end, limit: limit, revision: revision)
        page.values = try await self.converter.read(page.values)
        return page
    }

    func put(
        _ key: [UInt8],
        _ value: [UInt8],
        expectedModRevision: Int64?,
        lease: Int64
    ) async throws -> PutOutcome {
        let stored = try await self.converter.write(value)
        let outcome = try await self.base.put(key, stored, expectedModRevision: expectedModRevision, lease: lease)
        guard case .conflict(let current?, let revision) = outcome else { return outcome }
        return .conflict(current: try await self.converter.read(current), revision: revision)
    }

    func delete(_ key: [UInt8], expectedModRevision: Int64?) async throws -> DeleteOutcome {
        switch try await self.base.delete(key, expectedModRevision: expectedModRevision) {
        case .deleted(let previous, let revision):
            // The deleted object was read before, so it is not worth another call to the webhook.
            return .deleted(previous: previous, revision: revision)
        case .conflict(let current, let revision):
            return .conflict(current: try await self.converter.read(current), revision: revision)
        case .absent(let revision): return .absent(revision: revision)
        }
    }

    func watch(start: [UInt8], end: [UInt8], from revision: Int64) async throws -> StoreWatch {
        let watch = try await self.base.watch(start: start, end: end, from: revision)
        return StoreWatch(source: ConvertedWatch(watch, converter: self.converter))
    }
}

extension ConvertedStore {
    /// A watch of a `ConvertedStore`: the events of the one below, in another version.
    final class ConvertedWatch: StoreWatchSource {
        private let watch: StoreWatch
        private let converter: CustomConverter

        init(_ watch: StoreWatch, converter: CustomConverter) {
            self.watch = watch
            self.converter = converter
        }

        func next() async throws -> StoreWatchBatch? {
            var iterator = self.watch.makeAsyncIterator()
            guard var batch = try await iterator.next() else { return nil }
            for index in batch.events.indices {
                let event = batch.events[index]
                if event.kind == .put { batch.events[index].value = try await self.converter.read(event.value) }
                batch.events[index].previous = try await self.converter.read(event.previous)
            }
            return batch
        }

        func requestProgress() { self.watch.requestProgress() }

        func cancel() { self.watch.cancel() }
    }
}

internal import Store

/// A read-only view of a store as it was at one revision, whichever revision its caller asks for.
struct PastStore: ReadOnlyStoreLayer {
    let base: any KeyValueStore
    let revision: Int64

    func get(_ key: [UInt8], revision _: Int64) async throws -> ReadOutcome {
        try await self.base.get(key, revision: self.revision)
    }

    func list(start: [UInt8], end: [UInt8], limit: Int, revision _: Int64) async throws -> ListPage {
        try await self.base.list(start: start, end: end, limit: limit, revision: self.revision)
    }
}

/// A view of the past, which can be neither written nor watched.
protocol ReadOnlyStoreLayer: StoreLayer {}

extension ReadOnlyStoreLayer {
    private static var readOnly: StoreError { StoreError(.invalidRequest, "the past can only be read") }

    func put(_ key: [UInt8], _ value: [UInt8], expectedModRevision: Int64?, lease: Int64) throws -> PutOutcome {
        throw Self.readOnly
    }

    func delete(_ key: [UInt8], expectedModRevision: Int64?) throws -> DeleteOutcome { throw Self.readOnly }

    func watch(start: [UInt8], end: [UInt8], from revision: Int64) throws -> StoreWatch { throw Self.readOnly }
}

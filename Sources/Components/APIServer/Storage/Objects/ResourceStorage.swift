internal import KubernetesAPI
internal import Store

/// Objects of one resource in the store, with Kubernetes' meaning of conflicts.
struct ResourceStorage: Sendable {
    /// The change to apply to an object.
    enum Change {
        case write(Message)
        case delete
        /// Leave it as it is.
        case none
    }

    /// The result of an update.
    enum Updated {
        case written(Message)
        case unchanged(Message)
        case deleted(Message)

        var object: Message {
            switch self {
            case .written(let object), .unchanged(let object), .deleted(let object): object
            }
        }
    }

    /// A write that keeps colliding with others is given up, so that no request runs forever.
    private static let attemptsMax = 64

    let store: any KeyValueStore
    let codec: StorageCodec
    /// The leases, for kinds whose objects expire.
    let leases: EventLeases?
    /// The index of the objects by a field, if there is one.
    let index: FieldIndex?
    let listCache: ListCache

    private func lease() async throws -> Int64 {
        try await self.leases?.lease(self.store) ?? 0
    }

    func value(
        namespace: String,
        name: String,
        revision: Int64 = ReadRevision.newest
    ) async throws -> StoredValue {
        let key = self.codec.keys.key(namespace: namespace, name: name)
        guard let value = try await self.store.get(key, revision: revision).value else {
            throw self.notFound(name)
        }
        return value
    }

    func get(namespace: String, name: String) async throws -> Message {
        try self.codec.decode(try await self.value(namespace: namespace, name: name))
    }

    /// Returns the object, possibly slightly stale; nil only if it does not exist now.
    func find(namespace: String, name: String) async throws -> Message? {
        try await self.recent(self.codec.keys.key(namespace: namespace, name: name)).map { try self.codec.decode($0) }
    }

    /// Like `find`, but without decoding more than the metadata.
    func metadata(namespace: String, name: String) async throws -> MetaV1.ObjectMeta? {
        let stored = try await self.recent(self.codec.keys.key(namespace: namespace, name: name))
        return try stored.map { try self.codec.decodeMetadata($0).objectMeta }
    }

    /// Returns an object's labels, possibly slightly stale, without decoding the rest; nil if there is no such object.
    func labels(namespace: String, name: String) async throws -> [String: String]? {
        let key = self.codec.keys.key(namespace: namespace, name: name)
        guard let stored = try await self.store.get(key, revision: ReadRevision.recent).value else { return nil }
        return try self.codec.labels(of: stored)
    }

    /// Reads a key's value, possibly slightly stale. An object just created through another server is still found.
    private func recent(_ key: [UInt8]) async throws -> StoredValue? {
        if let value = try await self.store.get(key, revision: ReadRevision.recent).value { return value }
        return try await self.store.get(key, revision: ReadRevision.newest).value
    }

    /// Returns all objects of a namespace, or of all namespaces, possibly slightly stale.
    func list(namespace: String? = nil) async throws -> [Message] {
        let range = self.codec.keys.range(namespace: namespace)
        let page = try await self.store.list(
            start: range.start,
            end: range.end,
            limit: 0,
            revision: ReadRevision.recent
        )
        return try page.values.map { try self.codec.decode($0) }
    }

    /// Stores a new object; throws `alreadyExists` when there is one of that name.
    func create(_ object: Message, isDryRun: Bool) async throws -> Message {
        let meta = object.objectMeta
        let key = self.codec.keys.key(namespace: meta.namespace, name: meta.name)
        if isDryRun {
            if let held = try await self.store.get(key, revision: 0).value { throw self.taken(meta.name, by: held) }
            return object
        }
        let lease = try await self.lease()
        switch try await self.store.put(key, self.codec.encode(object), expectedModRevision: 0, lease: lease) {
        case .stored(let revision): return Self.stamp(object, revision)
        case .conflict(let held, _): throw self.taken(meta.name, by: held)
        }
    }

    /// The store operation that a change requires.
    private enum Step {
        /// Nothing is to be written, and this is the result.
        case nothing(Result<Updated, any Error>)
        case put(Message, [UInt8])
        case delete(Message)
    }

    private func step(_ change: Change, of current: Message, known: StoredValue, isDryRun: Bool) async throws -> Step {
        switch change {
        case .none: return .nothing(.success(.unchanged(current)))
        case .write(let object):
            let bytes = try self.codec.encode(object)
            // A write without a change still brings an object to the storage version, which migrations rely on.
            if bytes == known.value, try await (self.store as? ConvertedStore)?.isOutdated(known.key) != true {
                return .nothing(.success(.unchanged(current)))
            }
            return isDryRun ? .nothing(.success(.written(object))) : .put(object, bytes)
        case .delete: return isDryRun ? .nothing(.success(.deleted(current))) : .delete(current)
        }
    }

    /// Updates an object with `change`, which is called again if another write came first.
    func update(
        namespace: String,
        name: String,
        isDryRun: Bool = false,
        _ change: (Message) async throws -> Change
    ) async throws -> Updated {
        let key = self.codec.keys.key(namespace: namespace, name: name)
        // A slightly stale read usually suffices, because the write detects a conflict.
        guard var known = try await self.recent(key) else { throw self.notFound(name) }
        var isNewest = false
        for _ in 0..<Self.attemptsMax {
            let current = try self.codec.decode(known)
            let step: Step
            do {
                step = try await self.step(change(current), of: current, known: known, isDryRun: isDryRun)
            } catch {
                step = .nothing(.failure(error))
            }
            switch step {
            case .put(let object, let bytes):
                let lease = try await self.lease()
                switch try await self.store.put(key, bytes, expectedModRevision: known.modRevision, lease: lease) {
                case .stored(let revision): return .written(Self.stamp(object, revision))
                case .conflict(let newer?, _):
                    known = newer
                    isNewest = true
                case .conflict(nil, _): throw self.notFound(name)
                }
            case .delete(let object):
                switch try await self.store.delete(key, expectedModRevision: known.modRevision) {
                case .deleted(_, let revision): return .deleted(Self.stamp(object, revision))
                case .conflict(let newer, _):
                    known = newer
                    isNewest = true
                case .absent: throw self.notFound(name)
                }
            case .nothing(let outcome):
                // Without a write, nothing would detect a stale read, so the latest value is checked.
                let newest = isNewest ? known : try await self.value(namespace: namespace, name: name)
                guard newest.modRevision != known.modRevision else { return try outcome.get() }
                known = newest
                isNewest = true
            }
        }
        throw StatusError.conflict(self.codec.definition.groupResource, name, StatusError.modified)
    }

    private func taken(_ name: String, by held: StoredValue?) -> StatusError {
        var error = StatusError.alreadyExists(self.codec.definition.groupResource, name)
        if let held, (try? self.codec.decode(held))?.objectMeta.deletionTimestamp != nil {
            error.status.message = "object is being deleted: " + error.status.message
        }
        return error
    }

    private func notFound(_ name: String) -> StatusError {
        .notFound(self.codec.definition.groupResource, name)
    }

    private static func stamp(_ object: Message, _ revision: Int64) -> Message {
        var object = object
        object.objectMeta.resourceVersion = String(revision)
        return object
    }
}

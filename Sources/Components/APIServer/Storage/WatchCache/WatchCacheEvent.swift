internal import KubernetesAPI
internal import NIOCore
internal import Store
internal import Synchronization

/// One change of one object, shared by all who watch it: decoded at most once, encoded once per form.
final class WatchCacheEvent: Sendable {
    /// The cache key of an event's encoding.
    struct EncodingKey: Equatable {
        var type: WatchEventType
        var representation: Representation
        /// The kind in the version that is served. Each version of a custom resource has events of its own.
        var schema: MessageSchema
    }

    private struct Cache {
        // These hold so few elements that a search is quicker than hashing. Revisions tell the two objects apart.
        var objects: [(revision: Int64, object: Message)] = []
        var labels: [(revision: Int64, labels: [String: String])] = []
        var texts: [(revision: Int64, field: String, text: String)] = []
        var encodings: [(key: EncodingKey, bytes: ByteBuffer)] = []
        /// True once decoded and encoded forms are no longer cached.
        var isReleased = false
    }

    /// The change as the store told it.
    let change: StoreEvent
    let codec: StorageCodec
    private let cache = Mutex(Cache())

    init(_ change: StoreEvent, codec: StorageCodec) {
        self.change = change
        self.codec = codec
    }

    /// The resource in the version that is stored.
    var definition: ResourceDefinition { self.codec.definition }
    var revision: Int64 { self.change.revision }
    var key: [UInt8] { self.change.value.key }

    /// The object after the change; nil when the change deleted it.
    var currentValue: StoredValue? { self.change.kind == .put ? self.change.value : nil }

    /// The object before the change, as far as the store knows.
    var previousValue: StoredValue? { self.change.previous }

    /// The change's size in bytes as stored, excluding anything derived from it.
    var storedBytes: Int { self.change.value.value.count + (self.change.previous?.value.count ?? 0) }

    /// Lets go of all that was decoded and encoded, and keeps nothing from here on.
    func release() {
        self.cache.withLock { $0 = Cache(isReleased: true) }
    }

    /// Returns what `find` finds in the cache; otherwise makes it outside of the lock, and keeps it.
    private func cached<Derived: Sendable>(
        _ find: (Cache) -> Derived?,
        make: () throws -> Derived,
        keep: (inout Cache, Derived) -> Void
    ) rethrows -> Derived {
        if let found = self.cache.withLock({ find($0) }) { return found }
        let made = try make()
        self.cache.withLock { if !$0.isReleased { keep(&$0, made) } }
        return made
    }

    func current() throws -> Message? { try self.currentValue.map(self.decode) }

    /// Returns the object before the change, with the change's revision, as `DELETED` events carry it.
    func previous() throws -> Message? { try self.previousValue.map(self.decode) }

    private func decode(_ value: StoredValue) throws -> Message {
        try self.cached(
            { $0.objects.first { $0.revision == value.modRevision }?.object },
            make: { try self.codec.decode(value, revision: self.revision) },
            keep: { $0.objects.append((value.modRevision, $1)) }
        )
    }

    /// The labels of `currentValue` or `previousValue`.
    func labels(of value: StoredValue) throws -> [String: String] {
        try self.cached(
            { $0.labels.first { $0.revision == value.modRevision }?.labels },
            make: { try self.codec.labels(of: value) },
            keep: { $0.labels.append((value.modRevision, $1)) }
        )
    }

    /// A field of `currentValue` or `previousValue`. One name means the same in all versions of a built-in kind.
    /// - Parameter definition: the resource in the version that has the field.
    func text(of field: SelectedField, in value: StoredValue, as definition: ResourceDefinition) throws -> String {
        try self.cached(
            { $0.texts.first { $0.revision == value.modRevision && $0.field == field.name }?.text },
            make: { try field.text(in: value.value, of: definition) { try self.decode(value) } },
            keep: { $0.texts.append((value.modRevision, field.name, $1)) }
        )
    }

    /// Returns the encoding for `key`, which the first caller makes and later ones share.
    func encoding(_ key: EncodingKey, _ make: () throws -> ByteBuffer) rethrows -> ByteBuffer {
        try self.cached(
            { $0.encodings.first { $0.key == key }?.bytes },
            make: make,
            keep: { $0.encodings.append((key, $1)) }
        )
    }
}

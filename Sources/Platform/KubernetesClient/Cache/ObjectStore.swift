internal import HashTreeCollections

/// The cached objects of one resource, with indexes. It is a value type, so a copy is an unchanging snapshot.
package struct ObjectStore: Sendable {
    // Persistent trees let a write copy one path, not every entry, while a snapshot exists.
    private var objects = TreeDictionary<ObjectKey, CachedObject>()
    private var indexes: [ObjectIndex]
    private var tombstones = Tombstones()
    /// The object that was written last.
    private var latest: ObjectKey?
    private var places: [String: TreeDictionary<TextKey, TreeSet<ObjectKey>>] = [:]
    /// The type that the objects of a custom resource are decoded as.
    var customType: (any KubernetesObject.Type)?
    /// The resource that the objects were listed from; nil while the server does not serve it.
    var servedResource: GroupVersionResource?

    /// An empty store. Every store is indexed by namespace.
    package init(indexes: [ObjectIndex] = []) {
        self.indexes = [.namespace]
        for index in indexes { self.add(index) }
    }

    /// The number of objects.
    package var count: Int { self.objects.count }

    /// The names of all objects, in order.
    package var keys: [ObjectKey] { self.objects.keys.sorted() }

    /// All objects, in the order of their names.
    package var all: [Message] { self.messages(self.keys) }

    /// Finds an object by name.
    package subscript(key: ObjectKey) -> Message? { self.objects[key]?.message }

    func cached(_ key: ObjectKey) -> CachedObject? { self.objects[key] }

    /// All objects, or those of a namespace, in the order of their names.
    func cached(namespace: String?) -> [CachedObject] {
        namespace.map { self.cached(by: .namespace, $0) } ?? self.keys.compactMap { self.objects[$0] }
    }

    /// The objects that an index finds, in the order of their names. If the store lacks the index, it looks at all.
    func cached(by index: ObjectIndex, _ value: String) -> [CachedObject] {
        guard self.indexes.contains(where: { $0.name == index.name }) else {
            return self.cached(namespace: nil).filter { index.values($0).contains(value) }
        }
        return self.keys(by: index.name, value).compactMap { self.objects[$0] }
    }

    /// The names of the objects that an index finds, in order.
    package func keys(by index: String, _ value: String) -> [ObjectKey] {
        self.places[index]?[TextKey(value)]?.sorted() ?? []
    }

    /// The number of objects with this index value.
    package func count(by index: String, _ value: String) -> Int { self.places[index]?[TextKey(value)]?.count ?? 0 }

    /// The objects that an index finds, in the order of their names.
    package func objects(by index: String, _ value: String) -> [Message] {
        self.messages(self.keys(by: index, value))
    }

    /// Adds an index, unless there is one of its name.
    package mutating func add(_ index: ObjectIndex) {
        guard !self.indexes.contains(where: { $0.name == index.name }) else { return }
        self.indexes.append(index)
        for (key, object) in self.objects { self.move(key, in: index.name, from: [], to: index.values(object)) }
    }

    /// Adds or updates an object. Returns nil if nothing changed.
    ///
    /// Stale versions are ignored: this process's own writes reach the store before the watch reports them, and older
    /// events may still be on their way.
    package mutating func upsert(_ object: Message) -> ObjectChange? {
        self.upsert(CachedObject(object, as: self.customType), listedAt: nil)
    }

    /// - Parameter listed: the version of the list that the object is from. A list overrules all that was known before
    ///   it, even with an older version of the object, as after the restore of a backup.
    mutating func upsert(_ object: CachedObject, listedAt listed: ResourceVersion?) -> ObjectChange? {
        let metadata = ObjectMetadata.of(object.message)
        let key = ObjectKey(metadata)
        let version = ResourceVersion(metadata.resourceVersion)
        if let end = self.tombstones[key] {
            if let version, version <= end { return nil }
            self.tombstones.remove(key)
        }
        let old = self.objects[key]
        if let version, let known = old.flatMap(Self.version), version <= known {
            guard let listed, version < known, known <= listed else { return nil }
        }
        // The objects of a list share their storage already.
        let object = listed == nil ? self.compacted(object, replacing: old) : object
        self.objects[key] = object
        self.latest = key
        self.reindex(key, from: old, to: object)
        return old == object ? nil : ObjectChange(before: old, after: object)
    }

    /// Returns an object that shares storage with those that are likely to resemble it: the one written last, and its
    /// own former version or else an object with the same owner.
    private func compacted(_ object: CachedObject, replacing old: CachedObject?) -> CachedObject {
        guard self.count >= Message.sharedCountMin else { return object }
        let owner = ObjectIndex.owner.values(object).first
        let sibling = owner.flatMap { self.places[ObjectIndex.owner.name]?[TextKey($0)]?.first }
        var object = object
        object.message = object.message.sharingStorage(with: self.latest.flatMap { self[$0] })
            .sharingStorage(with: old?.message ?? sibling.flatMap { self[$0] })
        return object
    }

    /// Removes an object. Returns nil if the store has none, or has a newer version.
    /// - Parameter final: the object's final state, which may be newer than the cached one.
    package mutating func remove(_ key: ObjectKey, final: Message? = nil) -> ObjectChange? {
        self.remove(key, endingAs: final.map { CachedObject($0, as: self.customType) })
    }

    mutating func remove(_ key: ObjectKey, endingAs final: CachedObject?) -> ObjectChange? {
        let end = final.flatMap(Self.version)
        if let end { self.tombstones.insert(key, at: end) }
        guard let old = self.objects[key] else { return nil }
        if let end, let known = Self.version(of: old), known > end { return nil }
        self.objects[key] = nil
        self.reindex(key, from: old, to: nil)
        return ObjectChange(before: final?.error == nil ? final ?? old : old, after: nil)
    }

    /// Removes an object that this process deleted, before the watch reports it. The UID must match, because another
    /// object may have the name by now.
    package mutating func removeDeleted(_ key: ObjectKey, uid: String) -> ObjectChange? {
        let metadata = self[key].map(ObjectMetadata.of)
        guard metadata?.uid == uid, let change = self.remove(key) else { return nil }
        if let version = change.before.flatMap(Self.version) { self.tombstones.insert(key, at: version) }
        return change
    }

    /// Replaces the contents with a list taken at `resourceVersion`, keeping objects written after it. Returns the
    /// changes: first the deletions, then the rest, in name order.
    package mutating func replace(_ objects: [Message], resourceVersion: String = "") -> [ObjectChange] {
        self.replace(objects.map { CachedObject($0, as: self.customType) }, listedAt: ResourceVersion(resourceVersion))
    }

    mutating func replace(_ objects: [CachedObject], listedAt listed: ResourceVersion?) -> [ObjectChange] {
        self.tombstones.removeAll(through: listed)
        var gone = Set(self.objects.keys)
        for object in objects where !gone.isEmpty { gone.remove(ObjectKey(ObjectMetadata.of(object.message))) }
        gone = gone.filter { key in
            guard let listed, let version = self.objects[key].flatMap(Self.version) else { return true }
            return version <= listed
        }
        var changes = gone.sorted().compactMap { self.remove($0) }
        for object in objects {
            if let change = self.upsert(object, listedAt: listed) { changes.append(change) }
        }
        return changes
    }

    /// Forgets the deletions that were known at the previous call. Calls must be further apart than any request takes.
    package mutating func forgetOldDeletions() { self.tombstones.beginGeneration() }

    private static func version(of object: CachedObject) -> ResourceVersion? {
        guard case .message(let metadata) = object.message[ObjectMetadata.field],
            case .string(let text) = metadata[FieldNumber.ObjectMeta.resourceVersion]
        else { return nil }
        return ResourceVersion(text)
    }

    private func messages(_ keys: [ObjectKey]) -> [Message] {
        keys.compactMap { self[$0] }
    }

    private mutating func reindex(_ key: ObjectKey, from old: CachedObject?, to new: CachedObject?) {
        for index in self.indexes {
            self.move(key, in: index.name, from: old.map(index.values) ?? [], to: new.map(index.values) ?? [])
        }
    }

    private mutating func move(_ key: ObjectKey, in index: String, from old: [String], to new: [String]) {
        guard old != new else { return }
        for value in old.map(TextKey.init) {
            // In swift-collections 1.6.0, `updateValue(forKey:with:)` has crashed debug builds.
            self.places[index]?[value, default: []].remove(key)
            if self.places[index]?[value]?.isEmpty == true { self.places[index]?.removeValue(forKey: value) }
        }
        for value in new { self.places[index, default: [:]][TextKey(value), default: []].insert(key) }
    }
}

extension ObjectStore {
    /// The resource versions at which objects were deleted. Older versions are stale: a watch event that arrives after
    /// this process's own deletion, or the response to its own write that arrives after the watch reported a deletion.
    private struct Tombstones {
        /// The minimum number of deletions remembered. No response to a write is so late that more happen meanwhile.
        private static let generationMax = 4096

        private var recent = TreeDictionary<ObjectKey, ResourceVersion>()
        /// The generation before, forgotten as a whole when another begins.
        private var older = TreeDictionary<ObjectKey, ResourceVersion>()

        subscript(key: ObjectKey) -> ResourceVersion? { self.recent[key] ?? self.older[key] }

        mutating func insert(_ key: ObjectKey, at version: ResourceVersion) {
            if let known = self[key], version <= known { return }
            if self.recent.count == Self.generationMax { self.beginGeneration() }
            self.recent[key] = version
        }

        mutating func beginGeneration() {
            self.older = self.recent
            self.recent = [:]
        }

        mutating func remove(_ key: ObjectKey) {
            self.recent[key] = nil
            self.older[key] = nil
        }

        /// Forgets the deletions that a list of this version covers; all, where the version is unknown.
        mutating func removeAll(through listed: ResourceVersion?) {
            let before = self
            self = Tombstones()
            guard let listed else { return }
            for generation in [before.older, before.recent] {
                for (key, version) in generation where version > listed { self.insert(key, at: version) }
            }
        }
    }
}

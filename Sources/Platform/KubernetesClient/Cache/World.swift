internal import HashTreeCollections

/// A snapshot of all informer caches of a process, from which controllers decide. A copy does not change.
///
/// A controller may read only the types that it watches. If it reads another, its reconcile fails, and none of the
/// writes that it returns are made. Objects that do not fit their type are left out, and ``undecodable(_:)`` names
/// them.
public struct World: Sendable {
    private var stores = TreeDictionary<InformerScope, ObjectStore>()
    /// The resources that CRDs add, sorted by CRD name, followed by those of the aggregated servers that answer, each
    /// in its preferred version.
    package private(set) var customResources: [DefinedResource] = []
    /// The names of those servers' APIServices.
    package private(set) var answeringServices: Set<String> = []
    /// The last discovery of the aggregated servers.
    package var aggregatedVersions: [AggregatedVersion] = []
    /// The custom resources whose first list has not finished yet, and the built-in ones whose lists have all failed.
    package internal(set) var unlisted: Set<GroupVersionResource> = []
    /// The custom resources whose last list or watch has failed, so that objects may be missing.
    package internal(set) var failing: Set<GroupVersionResource> = []
    private var readCheck: ReadCheck?

    /// Creates an empty world, which a test can fill with ``insert(_:indexes:)``.
    public init() {}

    /// Returns a copy that reports its typed reads to `check`.
    package func checked(by check: ReadCheck?) -> World {
        var world = self
        world.readCheck = check
        return world
    }

    /// The store of a scope.
    package subscript(scope: InformerScope) -> ObjectStore {
        get { self.stores[scope] ?? ObjectStore() }
        _modify {
            // Take the store out of the dictionary, so that it is modified in place without a copy.
            var store = self.stores.removeValue(forKey: scope) ?? ObjectStore()
            store.customType = scope.customType
            defer { self.stores[scope] = store }
            yield &store
        }
    }

    /// The store of a whole resource.
    package subscript(resource: GroupVersionResource) -> ObjectStore {
        get { self[InformerScope(resource)] }
        _modify { yield &self[InformerScope(resource)] }
    }

    /// Returns the object with a name; nil if there is none.
    public func get<T: KubernetesObject>(_ type: T.Type = T.self, _ key: ObjectKey) -> T? {
        let scope = self.scope(reading: type)
        if let store = self.stores[scope] { return store.cached(key)?.value(as: type) }
        return self.parts(of: scope).compactMap { $0.cached(key) }.first?.value(as: type)
    }

    /// Returns all objects of a type, or those of a namespace, in the order of their keys.
    public func list<T: KubernetesObject>(_ type: T.Type = T.self, namespace: String? = nil) -> [T] {
        self.select(from: self.scope(reading: type)) { $0.cached(namespace: namespace) }.compactMap {
            $0.value(as: type)
        }
    }

    /// Returns the objects that an index finds by a value, in the order of their keys.
    ///
    /// Unless the type is watched with this index, the call looks at all of its objects.
    public func list<T: KubernetesObject>(_ type: T.Type = T.self, by index: ObjectIndex, _ value: String) -> [T] {
        self.select(from: self.scope(reading: type)) { $0.cached(by: index, value) }.compactMap { $0.value(as: type) }
    }

    /// Returns the metadata and the flaw of each object that exists, but does not fit its type.
    public func undecodable<T: KubernetesObject>(_ type: T.Type) -> [ObjectCodingError] {
        self.select(from: self.scope(reading: type)) { $0.cached(namespace: nil) }.compactMap(\.error)
    }

    /// The flaw of an object that exists, but does not fit the type of its scope.
    package func decodingError(of key: ObjectKey, in scope: InformerScope) -> ObjectCodingError? {
        self.stores[scope]?.cached(key)?.error
    }

    /// Returns the resource that a type's objects come from; nil while its CustomResourceDefinition is not installed.
    public func servedResource<T: KubernetesObject>(of type: T.Type) -> GroupVersionResource? {
        self.parts(of: self.scope(reading: type)).compactMap(\.servedResource).first
    }

    /// Adds or replaces an object in this copy of the world, as a test does. A replacement that has a resource version
    /// must have a higher one.
    /// - Precondition: The object can be encoded.
    public mutating func insert<T: KubernetesObject>(_ object: T, indexes: [ObjectIndex] = [.owner, .nodeName, .uid]) {
        let scope = InformerScope(T.self)
        if self.stores[scope] == nil { self[scope] = ObjectStore(indexes: indexes) }
        self[scope].servedResource = scope.resource
        do {
            _ = self[scope].upsert(try object.encoded())
        } catch {
            preconditionFailure("\(error)")
        }
    }

    /// Removes an object that was inserted from this copy of the world.
    public mutating func remove<T: KubernetesObject>(_ type: T.Type, _ key: ObjectKey) {
        if self.stores[InformerScope(type)] != nil { _ = self[InformerScope(type)].remove(key) }
    }

    /// Updates `customResources` from the cached CRDs and APIServices, and from `aggregatedVersions`.
    package mutating func readDefinitions() {
        let defined = self.list(APIExtensionsV1.CustomResourceDefinition.self).compactMap(DefinedResource.init)
        let available = Set(self.aggregatedServices.filter(\.isAvailable).map(\.metadata.name))
        let versions = self.aggregatedVersions.filter { !$0.isStale && available.contains($0.name) }
        self.answeringServices = Set(versions.map(\.name))
        var known = Set(defined.map(\.resource.groupResource))
        let aggregated = versions.flatMap(\.resources).filter {
            ResourceRegistry.withAllFeatures.resource($0.resource) == nil
                && known.insert($0.resource.groupResource).inserted
        }
        self.customResources = defined + aggregated
    }

    /// The APIServices of aggregated servers.
    package var aggregatedServices: [APIRegistrationV1.APIService] {
        self.list(APIRegistrationV1.APIService.self).filter(\.isAggregated)
    }

    /// True if an aggregated server has the resource.
    package func isAggregated(_ resource: GroupVersionResource) -> Bool {
        self.customResources.contains { $0.isAggregated && $0.resource == resource }
    }

    mutating func forget(_ scope: InformerScope) {
        self.stores[scope] = nil
        self.unlisted.remove(scope.resource)
        self.failing.remove(scope.resource)
    }

    private func scope<T: KubernetesObject>(reading type: T.Type) -> InformerScope {
        self.readCheck?.noteRead(of: type)
        return InformerScope(type)
    }

    /// Selects objects from the store of a whole resource, or else from those of its parts, which may overlap.
    private func select(from whole: InformerScope, _ selection: (ObjectStore) -> [CachedObject]) -> [CachedObject] {
        if let store = self.stores[whole] { return selection(store) }
        let found = self.parts(of: whole).flatMap(selection).map { (ObjectKey(ObjectMetadata.of($0.message)), $0) }
        return Dictionary(found) { first, _ in first }.sorted { $0.key < $1.key }.map(\.value)
    }

    private func parts(of whole: InformerScope) -> [ObjectStore] {
        Array(self.stores.keys).filter { $0.whole == whole }.sorted { $0.sortKey < $1.sortKey }.map { self[$0] }
    }
}

internal import HashTreeCollections
package import KubernetesAPI
package import Wire

/// A snapshot of all informer caches of a process, from which controllers decide. A copy does not change.
package struct World: Sendable {
    private var stores = TreeDictionary<InformerScope, ObjectStore>()
    /// The resources that CRDs add, sorted by CRD name.
    package private(set) var customResources: [CustomResource] = []
    /// The custom resources whose first list has not finished yet.
    package internal(set) var unlisted: Set<GroupVersionResource> = []

    /// A world without any store. Reading a resource that has no store finds nothing.
    package init() {}

    /// The store of a scope.
    package subscript(scope: InformerScope) -> ObjectStore {
        get { self.stores[scope] ?? ObjectStore() }
        _modify {
            // Take the store out of the dictionary, so that it is modified in place without a copy.
            var store = self.stores.removeValue(forKey: scope) ?? ObjectStore()
            defer { self.stores[scope] = store }
            yield &store
        }
    }

    /// The store of a whole resource.
    package subscript(resource: GroupVersionResource) -> ObjectStore {
        get { self[InformerScope(resource)] }
        _modify { yield &self[InformerScope(resource)] }
    }

    /// Finds an object by name.
    package func get<T: TypedMessage>(_ type: T.Type = T.self, _ key: ObjectKey) -> T? {
        self.store(of: T.self)?[key].map(T.init(underlying:))
    }

    /// All objects of a type, or those of a namespace, in the order of their names.
    package func list<T: TypedMessage>(_ type: T.Type = T.self, namespace: String? = nil) -> [T] {
        guard let store = self.store(of: T.self) else { return [] }
        let objects = namespace.map { store.objects(by: ObjectIndex.namespace.name, $0) } ?? store.all
        return objects.map(T.init(underlying:))
    }

    /// The objects that an index finds, in the order of their names.
    package func list<T: TypedMessage>(_ type: T.Type = T.self, by index: ObjectIndex, _ value: String) -> [T] {
        (self.store(of: T.self)?.objects(by: index.name, value) ?? []).map(T.init(underlying:))
    }

    /// Inserts an object. Tests use it to build worlds.
    package mutating func insert(_ object: some TypedMessage, indexes: [ObjectIndex] = [.owner, .nodeName, .uid]) {
        guard let resource = type(of: object).resourceDefinition?.groupVersionResource else { return }
        if self.stores[InformerScope(resource)] == nil { self[resource] = ObjectStore(indexes: indexes) }
        _ = self[resource].upsert(object.underlying)
    }

    /// Updates `customResources` from the cached CRDs.
    package mutating func readDefinitions() {
        self.customResources = self.list(APIExtensionsV1.CustomResourceDefinition.self).compactMap(CustomResource.init)
    }

    mutating func forget(_ scope: InformerScope) {
        self.stores[scope] = nil
        self.unlisted.remove(scope.resource)
    }

    private func store<T: TypedMessage>(of type: T.Type) -> ObjectStore? {
        guard let resource = T.resourceDefinition?.groupVersionResource else { return nil }
        return self.stores[InformerScope(resource)]
    }
}

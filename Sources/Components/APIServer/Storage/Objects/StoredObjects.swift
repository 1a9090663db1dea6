internal import APIRules
internal import Core
internal import KubernetesAPI
internal import Store

/// Direct access to stored objects of any kind, for the server's own rules.
struct StoredObjects: Sendable {
    let catalog: ResourceCatalog
    let store: any KeyValueStore
    let eventLeases: EventLeases
    /// Reaches the webhooks that convert custom resources.
    let servers: RemoteServers
    /// True if webhook Services are reached at their endpoints rather than their cluster IP.
    let routesToEndpoints: Bool
    let clock: any WallClock
    /// Nil where pods are not served.
    let podsByNode: FieldIndex?
    let budget = CacheBudget()
    let listCache: ListCache

    init(
        catalog: ResourceCatalog,
        store: any KeyValueStore,
        eventLeases: EventLeases,
        servers: RemoteServers,
        routesToEndpoints: Bool,
        clock: any WallClock
    ) {
        self.catalog = catalog
        self.store = store
        self.eventLeases = eventLeases
        self.servers = servers
        self.routesToEndpoints = routesToEndpoints
        self.clock = clock
        self.listCache = ListCache(budget: self.budget.lists)
        let pods = catalog.resources.resource(of: CoreV1.Pod.groupVersionKind)
        self.podsByNode = FieldIndex("spec.nodeName", of: pods, in: store, clock: clock)
    }

    var resources: ResourceRegistry { self.catalog.resources }

    /// A resource's storage codec, for any requested version; nil if the resource is not persisted.
    func codec(of definition: ResourceDefinition) -> StorageCodec? {
        // Custom resources are turned into the version that is stored when they are written, and back when read.
        if definition.custom != nil { return StorageCodec(definition) }
        let stored = GroupVersionKind(apiVersion: definition.storageVersion, kind: definition.kind)
        return StorageCodec(self.resources.resource(of: stored) ?? definition)
    }

    /// - Parameter past: the store to use instead of the usual one, to read earlier versions.
    func objects(_ codec: StorageCodec, in past: (any KeyValueStore)? = nil) -> ResourceStorage {
        let isEvents = codec.definition.kind == "Event" && codec.definition.group.isEmpty
        return ResourceStorage(
            store: self.converting(past ?? self.store, for: codec),
            codec: codec,
            leases: isEvents ? self.eventLeases : nil,
            index: past == nil && codec.keys == self.podsByNode?.codec.keys ? self.podsByNode : nil,
            listCache: self.listCache
        )
    }

    /// The store of a resource's objects, in the requested version.
    private func converting(_ store: any KeyValueStore, for codec: StorageCodec) -> any KeyValueStore {
        self.converter(to: codec.definition).map { ConvertedStore(base: store, converter: $0) } ?? store
    }

    /// Returns nil unless the resource has a conversion webhook.
    private func converter(to definition: ResourceDefinition) -> CustomConverter? {
        guard let custom = definition.custom, let webhook = custom.converter else { return nil }
        return CustomConverter(
            definition: definition,
            custom: custom,
            webhook: webhook,
            servers: self.servers,
            services: WebhookServices(stored: self)
        )
    }

    /// Returns an object in another version of its resource.
    func convert(_ object: Message, to definition: ResourceDefinition) async throws -> Message {
        guard var custom = object.unstructured else { return VersionConversion.convert(object, to: definition.schema) }
        guard custom.apiVersion != definition.apiVersion else { return object }
        if let converter = self.converter(to: definition) { return try await converter.convert(object) }
        custom.apiVersion = definition.apiVersion
        return custom.underlying
    }

    /// The objects of a kind.
    func of<T: TypedMessage>(_ type: T.Type) -> ResourceStorage? {
        self.resources.resource(of: T.groupVersionKind).flatMap { self.codec(of: $0) }
            .map { self.objects($0) }
    }

    /// One object; nil when there is none.
    func find<T: TypedMessage>(_ type: T.Type, namespace: String = "", name: String) async throws -> T? {
        try await self.of(type)?.find(namespace: namespace, name: name).map { T(underlying: $0) }
    }

    /// All objects of a kind, or those of a namespace.
    func list<T: TypedMessage>(_ type: T.Type, namespace: String? = nil) async throws -> [T] {
        try await self.of(type)?.list(namespace: namespace).map { T(underlying: $0) } ?? []
    }
}

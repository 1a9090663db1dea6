/// A kind that a controller reads, and the keys that a change to one of its objects affects.
public struct Watch<Key: Hashable & Comparable & Sendable>: Sendable {
    /// The controller's relation to the objects, from which its permissions follow.
    enum Role { case read, reconciled, owned }

    /// The watched resource; nil for all custom resources.
    package let resource: GroupVersionResource?
    /// The indexes by which the controller looks objects up.
    package let indexes: [ObjectIndex]
    /// Maps an object's change to the keys to enqueue. The world already includes the change.
    package let keys: @Sendable (GroupVersionResource, ObjectChange, borrowing World) -> [Key]
    /// The type of the objects, unless only their resource is known.
    package private(set) var objectType: (any KubernetesObject.Type)?
    /// Says whether the controller reads more of an object than its outline, which is a Secret's metadata and type, a
    /// ConfigMap's metadata, and a CRD without its schemas.
    package private(set) var needsWhole: @Sendable (Message) -> Bool = { _ in true }
    private(set) var role = Role.read
    private(set) var versions: [String] = []
    /// False if the controller starts even while the objects cannot be listed.
    private(set) var isRequired = true

    /// Creates a watch of objects that others depend on, such as the Secrets they name. The operator may read them.
    ///
    /// - Parameters:
    ///   - type: The kind to watch.
    ///   - indexes: The indexes by which the controller looks these objects up.
    ///   - keys: Returns the keys that depend on an object. It is called with the object as it was before a change and
    ///     as it is afterwards, and with a world that includes the change.
    public init<T: KubernetesObject>(
        _ type: T.Type,
        indexes: [ObjectIndex] = [],
        keys: @escaping @Sendable (T, borrowing World) -> [Key]
    ) {
        self.init(type, role: .read, indexes: indexes) { change, world in
            var all: [Key] = []
            if let old = change.old(as: T.self) { all += keys(old, world) }
            if let new = change.new(as: T.self) { all += keys(new, world) }
            return all
        }
    }

    /// Returns a watch that makes objects readable, but whose changes cause no work. The operator may read them.
    ///
    /// - Parameters:
    ///   - type: The kind to watch.
    ///   - indexes: The indexes by which the controller looks these objects up.
    public static func reading<T: KubernetesObject>(_ type: T.Type, indexes: [ObjectIndex] = []) -> Watch {
        Watch(type, role: .read, indexes: indexes) { _, _ in [] }
    }

    /// Creates a watch that enqueues the keys that `keys` returns for each change.
    package init(
        _ resource: GroupVersionResource,
        indexes: [ObjectIndex] = [],
        keys: @escaping @Sendable (ObjectChange, borrowing World) -> [Key]
    ) {
        self.resource = resource
        self.indexes = indexes
        self.keys = { keys($1, $2) }
    }

    /// Returns a watch of the metadata of all custom resources, which follows CRDs and APIServices.
    package static func custom(
        indexes: [ObjectIndex] = [],
        keys: @escaping @Sendable (GroupVersionResource, ObjectChange, borrowing World) -> [Key]
    ) -> Watch {
        Watch(custom: indexes, keys)
    }

    /// Returns this watch of a custom resource in the first of the versions that the cluster serves.
    package func served(inAnyOf versions: [String]) -> Watch {
        var watch = self
        watch.versions = versions
        return watch
    }

    /// Returns this watch for a controller that heeds `World.unlisted`, or asks the server before it relies on an
    /// object's absence. One kind that cannot be listed then does not keep it from all others.
    package func evenIfUnlisted() -> Watch {
        var watch = self
        watch.isRequired = false
        return watch
    }

    /// Returns this watch for a controller that reads only the outlines of its objects, and never writes one back.
    /// - Parameter needsWhole: chooses the objects to which that does not apply.
    package func outlines(except needsWhole: @escaping @Sendable (Message) -> Bool = { _ in false }) -> Watch {
        var watch = self
        watch.needsWhole = needsWhole
        return watch
    }

    /// The scope of the watch's informer; nil for all custom resources.
    package func scope(in namespace: String? = nil) -> InformerScope? {
        guard let type = self.objectType else { return self.resource.map { InformerScope($0) } }
        return InformerScope(type, namespace: type.isNamespaced ? namespace : nil)
    }

    private init(
        _ type: any KubernetesObject.Type,
        role: Role,
        indexes: [ObjectIndex],
        keys: @escaping @Sendable (ObjectChange, borrowing World) -> [Key]
    ) {
        self.init(type.resource, indexes: indexes, keys: keys)
        self.objectType = type
        self.role = role
    }

    private init(
        custom indexes: [ObjectIndex],
        _ keys: @escaping @Sendable (GroupVersionResource, ObjectChange, borrowing World) -> [Key]
    ) {
        self.resource = nil
        self.indexes = indexes
        self.keys = keys
    }
}

extension Watch where Key == ObjectKey {
    /// Returns the watch of the kind that a controller reconciles: each change enqueues the object's own key.
    ///
    /// The operator may read and change these objects and their status, but neither create nor delete them.
    ///
    /// - Parameters:
    ///   - type: The kind to watch.
    ///   - indexes: The indexes by which the controller looks these objects up.
    public static func objects<T: KubernetesObject>(_ type: T.Type, indexes: [ObjectIndex] = []) -> Watch {
        Watch(type, role: .reconciled, indexes: indexes) { change, _ in [ObjectKey(change.metadata)] }
    }

    /// Returns the watch of a kind that a controller creates: each change enqueues the object's controlling owner.
    ///
    /// The operator may read, create, change and delete these objects. `ObjectIndex.owner` finds them by their owner's
    /// UID.
    ///
    /// - Parameters:
    ///   - type: The kind to watch.
    ///   - owner: The kind that the controller reconciles.
    public static func owned<T: KubernetesObject, Owner: KubernetesObject>(_ type: T.Type, by owner: Owner.Type)
        -> Watch
    {
        Watch(type, role: .owned, indexes: [.owner]) { change, _ in change.controllers(ofKind: Owner.self) }
    }

    /// Returns a watch of dependents that enqueues their controlling `Owner`. For an orphan, it enqueues every `Owner`
    /// in the namespace whose selector matches, because one of them may adopt it.
    package static func dependents<T: BuiltInObject, Owner: BuiltInObject>(
        _ type: T.Type,
        of owner: Owner.Type,
        selector: @escaping @Sendable (Owner) -> MetaV1.LabelSelector?
    ) -> Watch {
        Watch(type, role: .owned, indexes: [.owner, .orphan]) { change, world in
            var keys = Set(change.controllers(ofKind: Owner.self))
            if let new = change.new {
                let metadata = ObjectMetadata.of(new)
                if metadata.controllerReference == nil, metadata.deletionTimestamp == nil {
                    for candidate in world.list(Owner.self, namespace: metadata.namespace) {
                        guard let found = try? LabelSelector(selector(candidate)), !found.isEverything else { continue }
                        if found.matches(metadata.labels) { keys.insert(ObjectKey(candidate.objectMeta)) }
                    }
                }
            }
            return keys.sorted()
        }
    }
}

extension ObjectChange {
    /// The keys of the object's controlling owners before and after the change.
    fileprivate func controllers<Owner: KubernetesObject>(ofKind owner: Owner.Type) -> [ObjectKey] {
        [self.old, self.new].compactMap(\.self).compactMap { object in
            let metadata = ObjectMetadata.of(object)
            guard let reference = metadata.controllerReference, reference.isOwner(ofKind: owner) else { return nil }
            return ObjectKey(namespace: Owner.isNamespaced ? metadata.namespace : "", name: reference.name)
        }
    }
}

package import KubernetesAPI
package import KubernetesClient
package import Wire

/// A resource that a controller watches, and the mapping from its changes to work keys.
package struct Watch<Key: Hashable & Comparable & Sendable>: Sendable {
    /// The watched resource; nil for all custom resources.
    package let resource: GroupVersionResource?
    /// The indexes by which the controller looks objects up.
    package let indexes: [ObjectIndex]
    /// Maps an object's change to the keys to enqueue. The world already includes the change.
    package let keys: @Sendable (GroupVersionResource, ObjectChange, borrowing World) -> [Key]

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

    /// Returns a watch of the metadata of all custom resources, which follows CRDs as they are added and removed.
    package static func custom(
        indexes: [ObjectIndex] = [],
        keys: @escaping @Sendable (GroupVersionResource, ObjectChange, borrowing World) -> [Key]
    ) -> Watch {
        Watch(custom: indexes, keys)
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
    /// Returns a watch that enqueues each changed object's own key.
    package static func objects<T: TypedMessage>(_ type: T.Type, indexes: [ObjectIndex] = []) -> Watch {
        Watch(T.resource, indexes: indexes) { change, _ in [ObjectKey(change.metadata)] }
    }

    /// A watch that makes objects readable without enqueuing work.
    package static func reading<T: TypedMessage>(_ type: T.Type, indexes: [ObjectIndex] = []) -> Watch {
        Watch(T.resource, indexes: indexes) { _, _ in [] }
    }

    /// Returns a watch of dependents that enqueues their controlling `Owner`. For an orphan, it enqueues every `Owner`
    /// in the namespace whose selector matches, because one of them may adopt it.
    package static func dependents<T: TypedMessage, Owner: TypedMessage>(
        _ type: T.Type,
        of owner: Owner.Type,
        selector: @escaping @Sendable (Owner) -> MetaV1.LabelSelector?
    ) -> Watch {
        Watch(T.resource, indexes: [.owner, .orphan]) { change, world in
            var keys: Set<ObjectKey> = []
            for object in [change.old, change.new].compactMap({ $0 }) {
                let metadata: MetaV1.ObjectMeta = object[1]
                guard let reference = metadata.controllerReference else { continue }
                guard reference.isOwner(ofKind: Owner.self) else { continue }
                keys.insert(ObjectKey(namespace: metadata.namespace, name: reference.name))
            }
            if let new = change.new {
                let metadata: MetaV1.ObjectMeta = new[1]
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

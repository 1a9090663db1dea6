internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient

/// The graph of owner references, as seen by the informers.
struct OwnerGraph {
    /// An object with the resource it is of.
    struct Node {
        var key: GarbageKey
        var object: Message

        var metadata: MetaV1.ObjectMeta { ObjectMetadata.of(self.object) }
    }

    /// The state of an owner that an object names.
    enum Owner {
        /// It exists.
        case solid
        /// It is being deleted, and waits for its dependents to go first.
        case waiting
        /// It does not exist, as far as the informers know.
        case absent(GarbageKey)
        /// The owner's kind is not known, so neither is its state.
        case unknown
    }

    let served: ResourceRegistry
    let builtIn: [GroupVersionResource]

    /// The objects that name an object of this uid as an owner, in order.
    func dependents(of uid: String, _ world: borrowing World) -> [Node] {
        var nodes: [Node] = []
        for resource in self.builtIn + world.customResources.map(\.resource) {
            for object in world[resource].objects(by: ObjectIndex.owner.name, uid) {
                let metadata = ObjectMetadata.of(object)
                nodes.append(Node(key: GarbageKey(resource, ObjectKey(metadata)), object: object))
            }
        }
        return nodes
    }

    /// The known state of an owner referenced by an object in `namespace`.
    func state(of reference: MetaV1.OwnerReference, namespace: String, _ world: borrowing World) -> Owner {
        guard let key = self.key(of: reference, namespace: namespace, world) else { return .unknown }
        guard let owner = world[key.resource][key.object] else { return .absent(key) }
        let metadata = ObjectMetadata.of(owner)
        guard metadata.uid == reference.uid else { return .absent(key) }
        return metadata.isDeleting && metadata.finalizers.contains(GarbageCollector.foreground) ? .waiting : .solid
    }

    /// Returns the key of the referenced owner; nil if its kind is not collected, or if a cluster-scoped object names a
    /// namespaced owner.
    func key(of reference: MetaV1.OwnerReference, namespace: String, _ world: borrowing World) -> GarbageKey? {
        guard let (resource, isNamespaced) = self.resource(of: reference, world),
            !isNamespaced || !namespace.isEmpty
        else { return nil }
        return GarbageKey(resource, ObjectKey(namespace: isNamespaced ? namespace : "", name: reference.name))
    }

    /// The resource of a reference's kind; nil where it is none that is collected.
    func resource(
        of reference: MetaV1.OwnerReference,
        _ world: borrowing World
    ) -> (resource: GroupVersionResource, isNamespaced: Bool)? {
        let kind = GroupVersionKind(apiVersion: reference.apiVersion, kind: reference.kind)
        // The version may be one that is served no more; the group's kind is the same.
        let definition =
            self.served.resource(of: kind)
            ?? self.served.resources.first { $0.groupKind == kind.groupKind }
        if let definition {
            let resource = definition.groupVersionResource
            return self.builtIn.contains(resource) ? (resource, definition.isNamespaced) : nil
        }
        let custom = world.customResources.first { $0.groupKind == kind.groupKind && $0.isWatchable }
        return custom.map { ($0.resource, $0.isNamespaced) }
    }

    /// True if an owner reference names an object that exists, but in another namespace, where it cannot be an owner.
    func isMisplaced(
        _ reference: MetaV1.OwnerReference,
        namespace: String,
        _ world: borrowing World
    ) -> Bool {
        guard let (resource, isNamespaced) = self.resource(of: reference, world), isNamespaced else { return false }
        let store = world[resource]
        func uid(in namespace: String) -> String? {
            let owner = store[ObjectKey(namespace: namespace, name: reference.name)]
            let metadata = owner.map(ObjectMetadata.of)
            return metadata?.uid
        }
        guard uid(in: namespace) != reference.uid else { return false }
        return world[CoreV1.Namespace.resource].keys.contains { uid(in: $0.name) == reference.uid }
    }
}

internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A kind whose objects quotas count.
struct CountedKind: Sendable {
    let resource: GroupVersionResource

    /// All that live in namespaces and can be watched, but events, of which there are as many as there are.
    static let builtIn = ResourceRegistry.builtIn.resources.filter { definition in
        definition.isNamespaced && definition.isPrimary && definition.kind != "Event"
            && Set([.create, .delete, .list, .watch]).isSubset(of: definition.verbs)
    }.map { CountedKind(resource: $0.groupVersionResource) }

    /// All whose objects are in sight.
    static func all(_ world: borrowing World) -> [CountedKind] {
        let unlisted = world.unlisted
        let custom = world.customResources.filter { $0.isNamespaced && !unlisted.contains($0.resource) }
        return Self.builtIn + custom.map { CountedKind(resource: $0.resource) }
    }

    func objects(_ world: borrowing World, namespace: String) -> [Message] {
        world[self.resource].objects(by: ObjectIndex.namespace.name, namespace)
    }

    /// True if a change releases or consumes quota that admission did not account for.
    func matters(_ change: ObjectChange, now: Instant) -> Bool {
        guard let old = change.old else { return false }
        guard let new = change.new else { return true }
        return QuotaUsage.of(old, self.resource.groupResource, now: now)
            != QuotaUsage.of(new, self.resource.groupResource, now: now)
    }
}

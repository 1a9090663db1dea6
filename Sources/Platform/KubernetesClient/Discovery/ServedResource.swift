/// One version of a resource, as the server's discovery describes it.
public struct ServedResource: Hashable, Sendable {
    /// The API group; empty for the core group.
    public var group: String
    /// The API version, such as `v1`.
    public var version: String
    /// The kind of the objects, such as `Deployment`.
    public var kind: String
    /// The name in paths and RBAC rules, such as `deployments`.
    public var plural: String
    /// The name of one object, such as `deployment`.
    public var singular: String
    /// The abbreviations, such as `deploy`.
    public var shortNames: [String]
    /// The categories that the resource belongs to, such as `all`.
    public var categories: [String]
    /// True if the objects live in namespaces.
    public var isNamespaced: Bool
    /// The verbs that the server has reported, such as `list`.
    public var verbs: [String] = []
    /// False if a field `status` is written together with the rest of an object.
    public var hasStatusSubresource = true

    /// The group, the version and the kind.
    public var groupVersionKind: GroupVersionKind {
        GroupVersionKind(group: self.group, version: self.version, kind: self.kind)
    }
    /// The group, the version and the plural name.
    public var groupVersionResource: GroupVersionResource {
        GroupVersionResource(group: self.group, version: self.version, resource: self.plural)
    }
    /// The name in any version, such as `deployments.apps`.
    public var groupResource: GroupResource { GroupResource(group: self.group, resource: self.plural) }
}

extension ServedResource {
    /// A kind that comes with Kubernetes.
    package init(_ definition: ResourceDefinition) {
        self.init(
            group: definition.group,
            version: definition.version,
            kind: definition.kind,
            plural: definition.plural,
            singular: definition.singular,
            shortNames: definition.shortNames,
            categories: definition.categories,
            isNamespaced: definition.isNamespaced
        )
    }

    /// Creates a resource from its discovery entry.
    package init(_ found: APIDiscoveryV2.APIResourceDiscovery, group: String, version: String) {
        self.init(
            group: group,
            version: version,
            kind: found.responseKind?.kind ?? "",
            plural: found.resource,
            singular: found.singularResource,
            shortNames: found.shortNames,
            categories: found.categories,
            isNamespaced: found.scope == .namespaced,
            verbs: found.verbs,
            hasStatusSubresource: found.subresources.contains { $0.subresource == "status" }
        )
    }
}

/// Everything the generic server knows about a resource: its names, its storage and its write rules.
package struct ResourceDefinition: Hashable, Sendable {
    /// The API group; empty for the core group.
    package var group: String
    /// The version that is served: `v1`.
    package var version: String
    /// The kind of its objects: `Deployment`.
    package var kind: String
    /// The kind of its lists; empty if the resource cannot be listed.
    package var listKind: String
    /// The name in paths: `deployments`.
    package var plural: String
    /// The singular name: `deployment`.
    package var singular: String
    /// The short names, such as `deploy`.
    package var shortNames: [String]
    /// The categories that it belongs to, such as `all`.
    package var categories: [String]
    /// True if the resource is namespaced.
    package var isNamespaced: Bool
    /// The supported verbs.
    package var verbs: [Verb]
    /// The subresources, such as `status`.
    package var subresources: [SubresourceDefinition]

    /// The start of the keys in the store, without a slash at the end; nil where nothing is stored.
    package var storagePrefix: String?
    /// The `apiVersion` that stored objects carry.
    package var storageVersion: String
    /// The storage version hash that discovery publishes; empty if nothing is stored.
    package var storageVersionHash: String
    /// True if objects are stored as JSON, as the extension servers of kube-apiserver do.
    package var isStoredAsJSON: Bool

    /// The rules that writes obey.
    package var strategy: ResourceStrategy
    /// The declaration of the kind.
    package var schema: MessageSchema
    /// The declaration of its list; nil where it cannot be listed.
    package var listSchema: MessageSchema?
    /// The fields that a CRD declares for its objects; nil for built-in kinds.
    package var customFields: AnyCustomFields?
    /// The feature gate without which it is not served.
    package var feature: Feature?
    /// True if it is served only where its version is among `FeatureGates.apiVersions`, or its gate is set.
    package var isOptional = false
    /// True if the resource's CRD is being deleted, so that no new objects may be created.
    package var isTerminating = false

    /// The full name of the kind.
    package var groupVersionKind: GroupVersionKind {
        GroupVersionKind(group: self.group, version: self.version, kind: self.kind)
    }
    /// The full name of the resource.
    package var groupVersionResource: GroupVersionResource {
        GroupVersionResource(group: self.group, version: self.version, resource: self.plural)
    }
    /// The name of the resource in any version.
    package var groupResource: GroupResource { GroupResource(group: self.group, resource: self.plural) }
    /// The name of the kind in any version.
    package var groupKind: GroupKind { GroupKind(group: self.group, kind: self.kind) }
    /// `v1` or `apps/v1`.
    package var apiVersion: String { self.groupVersionKind.apiVersion }

    /// Finds a subresource by the last part of its path.
    package func subresource(_ name: String) -> SubresourceDefinition? {
        self.subresources.first { $0.name == name }
    }
}

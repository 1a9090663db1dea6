/// A resource that a CRD or an aggregated server adds to the API, in the version that informers watch. Only its
/// objects' metadata is watched, because no type is known for them.
package struct DefinedResource: Hashable, Sendable {
    /// The group, version and resource to request.
    package let resource: GroupVersionResource
    /// The name of the kind in any version.
    package let groupKind: GroupKind
    /// True if the resource is namespaced.
    package let isNamespaced: Bool
    /// True if it has the subresource `scale`.
    package let hasScale: Bool
    /// True if its objects can be listed and deleted, which those that are computed, such as metrics, cannot.
    package let isDeletable: Bool
    /// True if it is deletable and can be watched.
    package let isWatchable: Bool
    /// True if an aggregated server has it, which may speak only JSON and lack some verbs.
    package let isAggregated: Bool

    /// Returns nil if the CRD is not established or serves no version.
    init?(_ definition: APIExtensionsV1.CustomResourceDefinition) {
        let served = definition.spec.versions.filter(\.served).map(\.name)
        guard definition.isTrue(.established), let version = served.min(by: { VersionName($0) < VersionName($1) })
        else { return nil }
        let names = definition.status.acceptedNames
        self.resource = GroupVersionResource(group: definition.spec.group, version: version, resource: names.plural)
        self.groupKind = GroupKind(group: definition.spec.group, kind: names.kind)
        self.isNamespaced = definition.spec.scope == .namespaced
        self.hasScale = definition.spec.versions.contains { $0.name == version && $0.subresources?.scale != nil }
        self.isDeletable = true
        self.isWatchable = true
        self.isAggregated = false
    }

    /// Creates a resource from its discovery entry.
    init(_ found: APIDiscoveryV2.APIResourceDiscovery, group: String, version: String) {
        self.resource = GroupVersionResource(group: group, version: version, resource: found.resource)
        self.groupKind = GroupKind(group: group, kind: found.responseKind?.kind ?? "")
        self.isNamespaced = found.scope == .namespaced
        self.hasScale = found.subresources.contains { $0.subresource == "scale" }
        self.isDeletable = found.verbs.contains("list") && found.verbs.contains("delete")
        self.isWatchable = self.isDeletable && found.verbs.contains("watch")
        self.isAggregated = true
    }
}

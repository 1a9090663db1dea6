/// A resource that a CRD adds to the API, in the version that informers watch. Only its objects' metadata is watched,
/// because no type is known for them.
package struct DefinedResource: Hashable, Sendable {
    /// The group, version and resource to request.
    package let resource: GroupVersionResource
    /// The name of the kind in any version.
    package let groupKind: GroupKind
    /// True if the resource is namespaced.
    package let isNamespaced: Bool

    /// Returns nil if the CRD is not established or serves no version.
    init?(_ definition: APIExtensionsV1.CustomResourceDefinition) {
        let served = definition.spec.versions.filter(\.served).map(\.name)
        guard definition.isTrue(.established), let version = served.min(by: { VersionName($0) < VersionName($1) })
        else { return nil }
        let names = definition.status.acceptedNames
        self.resource = GroupVersionResource(group: definition.spec.group, version: version, resource: names.plural)
        self.groupKind = GroupKind(group: definition.spec.group, kind: names.kind)
        self.isNamespaced = definition.spec.scope == .namespaced
    }
}

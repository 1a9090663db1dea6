package import KubernetesAPI
internal import Wire

/// A kind that a definition adds to what the server serves, in the version by which its objects are followed: as
/// their metadata, for more of them cannot be read here.
package struct CustomResource: Hashable, Sendable {
    /// The group, version and resource to request.
    package let resource: GroupVersionResource
    /// The name of the kind in any version.
    package let groupKind: GroupKind
    /// True if the resource is namespaced.
    package let isNamespaced: Bool

    /// Nil while nothing is served by the definition.
    init?(_ definition: APIExtensionsV1.CustomResourceDefinition) {
        let served = definition.spec.versions.filter(\.served).map(\.name)
        guard definition.isTrue("Established"), let version = served.min(by: { VersionName($0) < VersionName($1) })
        else { return nil }
        let names = definition.status.acceptedNames
        self.resource = GroupVersionResource(group: definition.spec.group, version: version, resource: names.plural)
        self.groupKind = GroupKind(group: definition.spec.group, kind: names.kind)
        self.isNamespaced = definition.spec.scope == "Namespaced"
    }
}

package import KubernetesAPI

/// The scope of one informer: all of a resource, or a subset.
package struct InformerScope: Hashable, Sendable {
    /// The watched resource.
    package var resource: GroupVersionResource
    /// The watched namespace; nil for all namespaces.
    package var namespace: String?
    /// The label selector; empty selects all objects.
    package var labelSelector = ""
    /// The field selector; empty selects all objects.
    package var fieldSelector = ""

    /// Describes a scope.
    package init(
        _ resource: GroupVersionResource,
        namespace: String? = nil,
        labelSelector: String = "",
        fieldSelector: String = ""
    ) {
        self.resource = resource
        self.namespace = namespace
        self.labelSelector = labelSelector
        self.fieldSelector = fieldSelector
    }

    /// Describes the scope of a single object.
    package init(_ resource: GroupVersionResource, object key: ObjectKey) {
        self.init(resource, namespace: key.namespace.nonEmpty, fieldSelector: "metadata.name=\(key.name)")
    }

    /// Hashes only the resource's name, which tells nearly all scopes apart: every read of a cache pays for it.
    package func hash(into hasher: inout Hasher) {
        hasher.combine(self.resource.group)
        hasher.combine(self.resource.resource)
    }

    /// A total order, so that informers start in the same order in every run.
    var sortKey: String {
        "\(self.resource)|\(self.namespace ?? "")|\(self.labelSelector)|\(self.fieldSelector)"
    }
}

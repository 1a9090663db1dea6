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
    /// The type of a custom resource's objects. Without one, only their metadata is watched.
    package private(set) var customType: (any KubernetesObject.Type)?

    /// Describes a scope of a built-in or custom type.
    package init<T: KubernetesObject>(
        _ type: T.Type,
        namespace: String? = nil,
        labelSelector: String = "",
        fieldSelector: String = ""
    ) {
        let namespace = namespace.flatMap { T.isNamespaced ? $0.nonEmpty : nil }
        self.init(T.resource, namespace: namespace, labelSelector: labelSelector, fieldSelector: fieldSelector)
        if T.messageSchema == Unstructured.Object.schema { self.customType = type }
    }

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

    /// The scope of all objects of the same resource and type.
    var whole: InformerScope {
        var whole = self
        whole.namespace = nil
        whole.labelSelector = ""
        whole.fieldSelector = ""
        return whole
    }

    /// True if an object of the resource is certain to be in the scope. Field selectors are left to the server.
    func surelyContains(_ metadata: MetaV1.ObjectMeta) -> Bool {
        self.namespace ?? metadata.namespace == metadata.namespace && self.fieldSelector.isEmpty
            && (self.labelSelector.isEmpty
                || (try? LabelSelector(self.labelSelector))?.matches(metadata.labels) == true)
    }

    package static func == (left: Self, right: Self) -> Bool {
        left.resource == right.resource && left.namespace == right.namespace
            && left.labelSelector == right.labelSelector
            && left.fieldSelector == right.fieldSelector && left.customType == right.customType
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

extension InformerScope {
    /// The name of the `Loop` that lists and watches the scope.
    var loopName: String { "informer of \(self.resource.groupResource)" }
}

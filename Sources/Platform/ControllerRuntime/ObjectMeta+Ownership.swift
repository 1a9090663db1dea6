internal import KubernetesAPI
internal import KubernetesClient
package import Wire

extension MetaV1.ObjectMeta {
    /// The object is being deleted.
    package var isDeleting: Bool { self.deletionTimestamp != nil }
}

extension MetaV1.OwnerReference {
    /// Creates a controller reference to `owner`.
    package init(controller owner: some TypedMessage) {
        let metadata = owner.objectMeta
        let kind = type(of: owner).groupVersionKind
        self.init {
            $0.apiVersion = kind.apiVersion
            $0.kind = kind.kind
            $0.name = metadata.name
            $0.uid = metadata.uid
            $0.controller = true
            $0.blockOwnerDeletion = true
        }
    }

    /// Returns true if the reference has the group and kind of `type`, in any version.
    package func isOwner<T: TypedMessage>(ofKind type: T.Type) -> Bool {
        let kind = T.groupVersionKind
        return self.kind == kind.kind
            && GroupVersionKind(apiVersion: self.apiVersion, kind: self.kind).group == kind.group
    }
}

extension MetaV1.ObjectMeta {
    /// True if the object's deletion was requested, and only finalizers or a grace period still keep it.
    public var isDeleting: Bool { self.deletionTimestamp != nil }

    /// Creates the metadata of an object that belongs to another, with which the garbage collector deletes it.
    ///
    /// - Parameters:
    ///   - name: The object's name.
    ///   - labels: The object's labels.
    ///   - owner: The controlling owner, which must have been read from the cluster. The object gets its namespace.
    public init(name: String, labels: [String: String] = [:], ownedBy owner: some KubernetesObject) {
        self.init(name: name, namespace: owner.metadata.namespace, labels: labels)
        self.ownerReferences = [MetaV1.OwnerReference(controller: owner)]
    }
}

extension MetaV1.OwnerReference {
    /// Creates a controller reference to `owner`, which must have been read from the cluster.
    public init(controller owner: some KubernetesObject) {
        let metadata = owner.metadata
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
    package func isOwner<T: KubernetesObject>(ofKind type: T.Type) -> Bool {
        let kind = T.groupVersionKind
        return self.kind == kind.kind
            && GroupVersionKind(apiVersion: self.apiVersion, kind: self.kind).group == kind.group
    }
}

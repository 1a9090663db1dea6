extension CoreV1.ObjectReference {
    /// Creates a node reference for events. The UID is the node's name, by which `kubectl describe node` finds them.
    package init(node name: String) {
        self.init {
            $0.apiVersion = "v1"
            $0.kind = "Node"
            $0.name = name
            $0.uid = name
        }
    }

    /// A reference to an object of any kind.
    package init(to object: Message, fieldPath: String = "") {
        let metadata = ObjectMetadata.of(object)
        let kind = GroupVersionKind(
            group: object.schema.group ?? "",
            version: object.schema.version ?? "",
            kind: object.schema.shortName
        )
        let custom = object.unstructured.map { GroupVersionKind(apiVersion: $0.apiVersion, kind: $0.kind) }
        self.init(to: metadata, of: custom ?? UnreadableObject(object)?.kind ?? kind)
        self.fieldPath = fieldPath
    }

    /// Creates a reference to an object.
    public init<T: KubernetesObject>(to object: T) { self.init(to: object.metadata, of: T.groupVersionKind) }

    private init(to metadata: MetaV1.ObjectMeta, of kind: GroupVersionKind) {
        self.init {
            $0.apiVersion = kind.apiVersion
            $0.kind = kind.kind
            $0.namespace = metadata.namespace
            $0.name = metadata.name
            $0.uid = metadata.uid
            $0.resourceVersion = metadata.resourceVersion
        }
    }
}

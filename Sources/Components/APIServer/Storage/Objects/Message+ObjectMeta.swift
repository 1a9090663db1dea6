internal import KubernetesAPI

extension Message {
    /// The metadata of an object.
    var objectMeta: MetaV1.ObjectMeta {
        get { ObjectMetadata.of(self) }
        set { self[ObjectMetadata.field] = newValue }
    }

    /// A field by its JSON name.
    subscript(json name: String) -> Value? {
        get { self.schema.field(json: name).flatMap { self[$0.number] } }
        set {
            guard let field = self.schema.field(json: name) else { return }
            self[field.number] = newValue
        }
    }
}

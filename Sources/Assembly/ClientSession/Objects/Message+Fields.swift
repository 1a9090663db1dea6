package import KubernetesAPI
package import Wire

extension Message {
    /// The metadata of an object.
    package var objectMeta: MetaV1.ObjectMeta { ObjectMetadata.of(self) }
}

extension MessageSchema {
    /// The field of a JSON name, also in inline messages.
    package func jsonField(_ name: String) -> FieldSchema? {
        if let field = self.field(json: name) { return field }
        for field in self.fields where field.isInline {
            if let found = field.message?.jsonField(name) { return found }
        }
        return nil
    }
}

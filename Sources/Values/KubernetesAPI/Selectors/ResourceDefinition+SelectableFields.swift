package import Wire

extension ResourceDefinition {
    /// Returns the value of a selectable field as field selectors compare it.
    /// - Parameter object: an object in this definition's version.
    /// - Returns: nil if the kind has no such field.
    package func selectableText(of field: String, in object: Message) -> String? {
        guard let name = try? SelectableFields.path(of: field, in: self),
            let path = MessagePath(self.schema, name)
        else { return nil }
        return SelectableFields.text(of: path.value(in: object), field: field, in: object)
    }
}

extension ResourceDefinition {
    /// Returns the value of a selectable field as field selectors compare it.
    /// - Parameter object: an object in this definition's version.
    /// - Returns: nil if the kind has no such field.
    package func selectableText(of field: String, in object: Message) -> String? {
        if let custom = self.customFields?.base {
            return object.unstructured.map { custom.text(ofField: field, in: $0) }
        }
        guard let name = try? SelectableFields.path(of: field, in: self),
            let path = MessagePath(self.schema, name)
        else { return nil }
        return SelectableFields.text(of: path.value(in: object), field: field, in: object)
    }

    /// The path of a selectable field of a built-in kind, if selectors compare just the string that is found there.
    package func selectableTextPath(of field: String) -> MessagePath? {
        // An event's `source` falls back to another field, so its path alone does not decide.
        guard self.customFields == nil, field != "source", let name = try? SelectableFields.path(of: field, in: self),
            let path = MessagePath(self.schema, name), path.isText(in: self.schema)
        else { return nil }
        return path
    }
}

internal import APIRules
internal import Documents
internal import KubernetesAPI

/// A field that a selector tests, resolved once so that it can be read from many stored objects.
struct SelectedField: Hashable, Sendable {
    /// The field as selectors name it.
    let name: String
    /// The place of its text in objects that are stored as protobuf; nil if they must be decoded.
    private let path: MessagePath?

    /// - Parameter definition: the resource in the version that was asked for.
    init(_ name: String, of definition: ResourceDefinition, storedAs schema: MessageSchema) {
        self.name = name
        self.path = definition.schema == schema ? definition.selectableTextPath(of: name) : nil
    }

    /// Returns the field's value as selectors compare it.
    /// - Parameter decode: is called only if the bytes do not settle it, as for a custom field that may have a default.
    func text(in stored: [UInt8], of definition: ResourceDefinition, decode: () throws -> Message) rethrows -> String {
        if let path, let text = StoredFields.text(of: stored, at: path) { return text }
        if self.name == "metadata.name" || self.name == "metadata.namespace",
            let value = StoredJSON.value(at: self.name.split(separator: ".").map(String.init), in: stored)
        {
            return value.string ?? ""
        }
        let object = VersionConversion.convert(try decode(), to: definition.schema)
        return definition.selectableText(of: self.name, in: object) ?? ""
    }
}

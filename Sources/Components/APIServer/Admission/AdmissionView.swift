internal import APIRules
internal import Documents
internal import KubernetesAPI

/// The objects of a write in the API version that a webhook or a policy asks for, which with `matchPolicy: Equivalent`
/// need not be the client's. A subresource's own kind is shown unchanged.
struct AdmissionView: Sendable {
    let definition: ResourceDefinition
    let object: Message
    let old: Message?
    private let stored: StoredObjects

    /// Converts the objects, for a custom resource by its conversion webhook.
    init(_ attributes: AdmissionAttributes, as definition: ResourceDefinition, stored: StoredObjects) async throws {
        func shown(_ object: Message) async throws -> Message {
            attributes.isOnPart ? object : try await stored.convert(object, to: definition)
        }
        self.definition = definition
        self.stored = stored
        self.object = try await shown(attributes.object)
        self.old = if let old = attributes.old { try await shown(old) } else { nil }
    }

    /// Takes the JSON that a policy or webhook has made of `object`, adds defaults, and converts it back.
    /// - Returns: the paths of the fields that a built-in kind does not have. A custom resource is just pruned.
    /// - Throws: `JSONError` if the value is not of the kind.
    @discardableResult
    func replaceObject(of attributes: inout AdmissionAttributes, by value: JSONValue) async throws -> [String] {
        let asked = attributes.call.definition
        guard let own = asked.custom, let shown = self.definition.custom, self.object.unstructured != nil else {
            var decoder = MessageJSONDecoder()
            var changed = try decoder.decode(value, as: self.object.schema)
            ObjectRules.setDefaults(&changed)
            attributes.replaceObject(by: VersionConversion.convert(changed, to: attributes.object.schema))
            return decoder.unknownFields
        }
        var pruned: [String] = []
        var changed = try shown.read(value, unknownFields: &pruned)
        if asked.version != self.definition.version {
            changed = try own.read(try await self.stored.convert(changed, to: asked).jsonValue, unknownFields: &pruned)
        }
        attributes.replaceObject(by: changed)
        return []
    }
}

package import Documents
internal import KubernetesAPI
package import Wire

extension CustomKind {
    /// Decodes an object from JSON, pruning unknown fields and applying defaults.
    /// - Parameter unknownFields: receives the paths of the pruned fields.
    /// - Throws: `JSONError` if the metadata is not valid object metadata.
    package func read(_ value: JSONValue, unknownFields: inout [String]) throws(JSONError) -> Message {
        var value = value
        unknownFields += Self.complete(&value, self.schema)
        return try Self.message(value, unknownFields: &unknownFields)
    }

    private static func message(_ value: JSONValue, unknownFields: inout [String]) throws(JSONError) -> Message {
        var decoder = MessageJSONDecoder()
        let message = try decoder.decode(value, as: Unstructured.Object.schema)
        unknownFields += decoder.unknownFields
        return message
    }

    /// Prunes and defaults a value, and returns the paths of the unknown fields.
    private static func complete(_ value: inout JSONValue, _ schema: StructuralSchema) -> [String] {
        var pruner = SchemaPruner()
        pruner.prune(object: &value, schema)
        var embedded = EmbeddedObjects()
        embedded.prune(&value, schema: schema)
        SchemaDefaulter.apply(to: &value, schema)
        return pruner.unknownFields + embedded.unknownFields
    }

    /// Prunes and defaults a stored object with the schema of the version that it is stored in.
    package func complete(stored value: inout JSONValue) {
        _ = Self.complete(&value, self.schema(ofStored: value))
    }

    private func schema(ofStored value: JSONValue) -> StructuralSchema {
        let version = GroupVersionKind(apiVersion: value["apiVersion"]?.string ?? "", kind: "").version
        return self.schemas[version]?.structural ?? self.schema
    }

    /// Converts a stored object to this version, without applying this version's defaults.
    private func adopt(_ value: inout JSONValue, apiVersion: String) {
        let isOther = self.schema(ofStored: value) != self.schema
        // With a conversion webhook, objects from the store are already pruned and defaulted.
        if self.converter == nil { self.complete(stored: &value) }
        if case .object(var object) = value {
            object["apiVersion"] = .string(apiVersion)
            value = .object(object)
        }
        guard isOther || self.converter != nil else { return }
        var pruner = SchemaPruner()
        pruner.prune(object: &value, self.schema)
    }

    /// Converts a stored object, or one of another version, to this version.
    /// - Throws: `JSONError` if the text is not a valid object.
    package func adopt(stored text: [UInt8], apiVersion: String) throws(JSONError) -> Message {
        var value = try JSONParser.parse(text)
        self.adopt(&value, apiVersion: apiVersion)
        var unknownFields: [String] = []
        return try Self.message(value, unknownFields: &unknownFields)
    }

    /// Converts a stored object to this version's JSON text and sets its resource version. Returns nil if the text is
    /// invalid; `adopt(stored:apiVersion:)` then gives the error.
    package func text(ofStored text: [UInt8], apiVersion: String, resourceVersion: Int64) -> [UInt8]? {
        guard case .object(var object)? = try? JSONParser.parse(text),
            case .object(var metadata)? = object["metadata"]
        else { return nil }
        metadata["resourceVersion"] = .string(String(resourceVersion))
        object["metadata"] = .object(metadata)
        var value = JSONValue.object(object)
        self.adopt(&value, apiVersion: apiVersion)
        var writer = JSONWriter(reserving: text.count + 256)
        writer.value(value, isSorted: true)
        return writer.bytes
    }
}

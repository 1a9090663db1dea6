package import Documents
internal import KubernetesAPI
package import Wire

extension CustomKind {
    /// Makes an object of JSON: what the schema does not know is taken out, what is left out gets its default.
    /// - Parameter unknownFields: gets the paths of what was taken out.
    /// - Throws: `JSONError` where the metadata is not what every object's is.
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

    /// Returns the paths of what the schema does not know.
    private static func complete(_ value: inout JSONValue, _ schema: StructuralSchema) -> [String] {
        var pruner = SchemaPruner()
        pruner.prune(object: &value, schema)
        var embedded = EmbeddedObjects()
        embedded.prune(&value, schema: schema)
        SchemaDefaulter.apply(to: &value, schema)
        return pruner.unknownFields + embedded.unknownFields
    }

    /// Gives a stored object the form and the defaults of the version that it is stored in.
    package func complete(stored value: inout JSONValue) {
        _ = Self.complete(&value, self.schema(ofStored: value))
    }

    private func schema(ofStored value: JSONValue) -> StructuralSchema {
        let version = GroupVersionKind(apiVersion: value["apiVersion"]?.string ?? "", kind: "").version
        return self.schemas[version] ?? self.schema
    }

    /// Turns a stored object into one of this version, of which it gets no defaults.
    private func adopt(_ value: inout JSONValue, apiVersion: String) {
        let isOther = self.schema(ofStored: value) != self.schema
        // Where a webhook converts, what comes from the store is complete.
        if self.converter == nil { self.complete(stored: &value) }
        if case .object(var object) = value {
            object["apiVersion"] = .string(apiVersion)
            value = .object(object)
        }
        guard isOther || self.converter != nil else { return }
        var pruner = SchemaPruner()
        pruner.prune(object: &value, self.schema)
    }

    /// A stored object, or one of another version, as this version has it.
    /// - Throws: `JSONError` where it is none.
    package func adopt(stored text: [UInt8], apiVersion: String) throws(JSONError) -> Message {
        var value = try JSONParser.parse(text)
        self.adopt(&value, apiVersion: apiVersion)
        var unknownFields: [String] = []
        return try Self.message(value, unknownFields: &unknownFields)
    }

    /// The same as JSON text, with its resource version; nil where it has to be decoded to say what is wrong with it.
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

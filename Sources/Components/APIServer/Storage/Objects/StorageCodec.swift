internal import APIRules
internal import Documents
internal import KubernetesAPI
internal import Store
internal import Synchronization

/// Turns the objects of one resource into stored bytes and back.
final class StorageCodec: Sendable {
    /// The maximum nesting depth of a stored object. Lists, events and reviews wrap it in a few more levels.
    private static let depthMax = JSONParser.depthMax - 8
    /// More than the depth at which any built-in kind has a field with JSON.
    private static let fieldDepthMax = 32

    /// The resource in the version that is stored; of custom resources in the version that was asked for.
    let definition: ResourceDefinition
    let keys: ResourceKeys
    /// The number of whole objects that were decoded or parsed, by which tests keep reads cheap.
    let decodeCount = Atomic(0)

    /// Nil when nothing of the resource is stored.
    init?(_ definition: ResourceDefinition) {
        guard let prefix = definition.storagePrefix else { return nil }
        self.definition = definition
        self.keys = ResourceKeys(prefix: prefix, isNamespaced: definition.isNamespaced)
    }

    /// The object with its resource version.
    /// - Parameter revision: the resource version to set instead of the value's own.
    func decode(_ stored: StoredValue, revision: Int64? = nil) throws -> Message {
        var message = try self.decode(stored.value)
        message.objectMeta.resourceVersion = String(revision ?? stored.modRevision)
        return message
    }

    /// An object's labels, if possible without decoding the rest.
    func labels(of stored: StoredValue) throws -> [String: String] {
        try StoredFields.labels(of: stored.value) ?? self.decode(stored.value).objectMeta.labels
    }

    /// An object of which only the metadata is sure to be decoded.
    func decodeMetadata(_ stored: StoredValue, revision: Int64? = nil) throws -> Message {
        guard !StoredVersions.differ(for: self.definition.schema), let found = StoredFields.metadata(of: stored.value)
        else { return try self.decode(stored, revision: revision) }
        var object = Message(self.definition.schema)
        var metadata = MetaV1.ObjectMeta(underlying: found)
        metadata.resourceVersion = String(revision ?? stored.modRevision)
        object.objectMeta = metadata
        return object
    }

    /// The JSON text in which a custom resource is served; nil for other kinds, and if it is invalid.
    func customText(of stored: StoredValue, revision: Int64? = nil) -> [UInt8]? {
        guard let custom = self.definition.custom else { return nil }
        let apiVersion = self.definition.apiVersion
        let version = revision ?? stored.modRevision
        if let text = custom.unchangedText(ofStored: stored.value, apiVersion: apiVersion, resourceVersion: version) {
            return text
        }
        self.decodeCount.wrappingAdd(1, ordering: .relaxed)
        return custom.text(ofStored: stored.value, apiVersion: apiVersion, resourceVersion: version)
    }

    /// An object's row in a table of this version, made of only some of its fields; nil if it must be decoded.
    func row(of stored: StoredValue, in table: Table) -> EncodedRow? {
        guard let raw = StoredEnvelope.places(in: stored.value.span)?.raw else {
            return self.customText(of: stored).flatMap(table.encode(custom:))
        }
        let schema = self.definition.schema
        guard table.include != .object, !self.definition.isStoredAsJSON, !StoredVersions.differ(for: schema),
            let bytes = PrintedFields.of(schema).cut(stored.value, in: raw),
            let object = try? Message(schema, protobuf: bytes),
            let metadata = StoredFields.metadataText(of: stored.value, in: raw, revision: stored.modRevision)
        else { return nil }
        return table.encode(object, including: metadata)
    }

    private func decode(_ bytes: [UInt8]) throws -> Message {
        self.decodeCount.wrappingAdd(1, ordering: .relaxed)
        guard let envelope = StoredEnvelope(bytes) else {
            if self.definition.schema == APIExtensionsV1.CustomResourceDefinition.schema {
                return try StoredDefinition.decode(bytes)
            }
            guard let custom = self.definition.custom else { return try Message(self.definition.schema, json: bytes) }
            return try custom.adopt(stored: bytes, apiVersion: self.definition.apiVersion)
        }
        return try StoredVersions.decode(bytes, in: envelope, as: self.definition.schema)
    }

    /// The bytes to store. The resource version is not stored: it is the revision of the write.
    /// - Throws: for an object that could not be read again.
    func encode(_ object: Message) throws(StatusError) -> [UInt8] {
        var object = object
        object.objectMeta.resourceVersion = ""
        // With a conversion webhook, the conversion happens on the way to the store instead.
        if var custom = object.unstructured, self.definition.custom?.converter == nil {
            custom.apiVersion = self.definition.storageVersion
            object = custom.underlying
        }
        guard self.definition.isStoredAsJSON else {
            let bytes = ObjectEnvelope(object).bytes()
            // One that was stored earlier can still be deleted.
            if Self.mayHoldDeepJSON(bytes), object.objectMeta.deletionTimestamp == nil {
                try Self.requireShallow(MessageJSONEncoder.encode(object))
            }
            return bytes
        }
        let json = MessageJSONEncoder.encode(object)
        let depth = try Self.requireShallow(json)
        // A level of JSON is two messages at most.
        if 2 * depth >= MessageLimits.depthMax,
            let definition = object.as(APIExtensionsV1.CustomResourceDefinition.self)
        {
            try Self.requireReadable(definition)
        }
        return json + [UInt8(ascii: "\n")]
    }

    /// Returns the depth of an object's JSON, and refuses one that clients could not read in a list or a history.
    @discardableResult
    private static func requireShallow(_ json: [UInt8]) throws(StatusError) -> Int {
        let depth = JSONParser.depth(of: json)
        guard depth > Self.depthMax else { return depth }
        throw .badRequest("with its defaults and managedFields the object nests deeper than \(Self.depthMax) levels")
    }

    /// False if protobuf has too few brackets for the JSON in it, such as `fieldsV1`, to nest too deeply. That spares
    /// nearly all objects a second encoding.
    private static func mayHoldDeepJSON(_ bytes: [UInt8]) -> Bool {
        var openings = 0
        var last: UInt8 = 0
        for byte in bytes {
            // Most are those of an empty object.
            if last == UInt8(ascii: "[") || (last == UInt8(ascii: "{") && byte != UInt8(ascii: "}")) { openings += 1 }
            last = byte
        }
        return openings > Self.depthMax - Self.fieldDepthMax
    }

    /// Refuses a CRD that the controllers could not list in protobuf, which would stop them all. One that was stored
    /// earlier can still be deleted.
    private static func requireReadable(_ definition: APIExtensionsV1.CustomResourceDefinition) throws(StatusError) {
        typealias List = APIExtensionsV1.CustomResourceDefinitionList
        guard definition.metadata.deletionTimestamp == nil else { return }
        do {
            _ = try List(protobuf: List { $0.items = [definition] }.protobuf())
        } catch {
            throw .badRequest("spec.versions has a schema that nests too deeply: \(error.message)")
        }
    }
}

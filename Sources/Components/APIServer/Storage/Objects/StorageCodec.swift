internal import APIRules
internal import Documents
internal import KubernetesAPI
internal import Store
internal import Wire

/// Turns the objects of one resource into stored bytes and back.
final class StorageCodec: Sendable {
    /// The maximum nesting depth of a stored object. Lists, events and reviews wrap it in a few more levels.
    private static let depthMax = JSONParser.depthMax - 8

    /// The resource in the version that is stored; of custom resources in the version that was asked for.
    let definition: ResourceDefinition
    let keys: ResourceKeys
    private let former: MessageSchema?

    /// Nil when nothing of the resource is stored.
    /// - Parameter former: an earlier version of the kind to write instead, which `StoredVersions` can read.
    init?(_ definition: ResourceDefinition, writing former: MessageSchema? = nil) {
        guard let prefix = definition.storagePrefix else { return nil }
        self.definition = definition
        self.former = former
        self.keys = ResourceKeys(prefix: prefix, isNamespaced: definition.isNamespaced)
    }

    /// The object with its resource version.
    /// - Parameter revision: the resource version to set instead of the value's own.
    func decode(_ stored: StoredValue, revision: Int64? = nil) throws -> Message {
        var message = try self.decode(stored.value)
        message.objectMeta.resourceVersion = String(revision ?? stored.modRevision)
        return message
    }

    private func decode(_ bytes: [UInt8]) throws -> Message {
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
        if let former = self.former { object = VersionConversion.convert(object, to: former) }
        // With a conversion webhook, the conversion happens on the way to the store instead.
        if var custom = object.unstructured, self.definition.custom?.converter == nil {
            custom.apiVersion = self.definition.storageVersion
            object = custom.underlying
        }
        guard self.definition.isStoredAsJSON else { return ObjectEnvelope(object).bytes() }
        let json = MessageJSONEncoder.encode(object)
        guard JSONParser.depth(of: json) <= Self.depthMax else {
            throw .badRequest(
                "with its defaults and managedFields the object nests deeper than \(Self.depthMax) levels"
            )
        }
        return json + [UInt8(ascii: "\n")]
    }
}

internal import APIRules
internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Store

/// Writes objects of one resource as a client asked for them.
struct ObjectEncoder: Sendable {
    let call: ResourceCall
    var representation: Representation
    /// The clock for the ages shown in tables.
    let clock: any WallClock

    /// True if the stored bytes can be sent unchanged.
    var passesThrough: Bool { self.representation.encoding == .protobuf && self.wantsStoredVersion }

    /// True if the client wants the whole object in the storage version, and all stored objects have its layout.
    var wantsStoredVersion: Bool {
        self.representation.form == .object && !self.representation.isPodAddress
            && self.call.codec.definition.schema == self.call.definition.schema
            && !StoredVersions.differ(for: self.call.definition.schema)
    }

    /// A stored object, enveloped where the encoding is protobuf.
    /// - Parameter revision: the resource version it shall bear, where that is not the stored value's own.
    func encode(_ stored: StoredValue, revision: Int64? = nil) throws -> [UInt8] {
        if self.passesThrough, let raw = StoredEnvelope.places(in: stored.value.span)?.raw {
            // The stored envelope may name a version that is no longer served.
            return StoredEnvelope.wrap(
                stored.value[raw],
                appending: StoredEnvelope.resourceVersionSuffix(revision ?? stored.modRevision),
                apiVersion: self.call.definition.apiVersion,
                kind: self.call.definition.kind
            )
        }
        if let text = self.text(of: stored, revision: revision, withTypeMeta: true) {
            return MessageBytes.finish(text, self.representation)
        }
        return try self.encode(try self.decode(stored, revision: revision))
    }

    /// Decodes as much of a stored object as the representation shows.
    func decode(_ stored: StoredValue, revision: Int64? = nil) throws -> Message {
        let isPartial = self.representation.form == .partialMetadata || self.representation.form == .partialMetadataList
        // A conversion may move fields into annotations.
        return isPartial && self.call.storedSchema == self.call.definition.schema
            ? try self.call.codec.decodeMetadata(stored, revision: revision)
            : try self.call.codec.decode(stored, revision: revision)
    }

    /// Converts a stored object's bytes directly to JSON; nil if another form is wanted or the object must be decoded.
    func text(of stored: StoredValue, revision: Int64? = nil, withTypeMeta: Bool) -> [UInt8]? {
        guard self.representation.encoding != .protobuf, self.wantsStoredVersion else { return nil }
        let version = revision ?? stored.modRevision
        guard let raw = StoredEnvelope.places(in: stored.value.span)?.raw else {
            return self.call.codec.customText(of: stored, revision: version)
        }
        let suffix = StoredEnvelope.resourceVersionSuffix(version)
        return ProtobufJSONEncoder.encode(
            self.call.definition.schema,
            stored.value[raw],
            appending: suffix,
            withTypeMeta: withTypeMeta
        )
    }

    /// Encodes an object that is in the storage version.
    func encode(_ object: Message) throws -> [UInt8] {
        let served = VersionConversion.convert(object, to: self.call.definition.schema)
        return self.call.definition.encode(served, self.representation, now: self.clock.now())
    }

    /// Encodes a message of any kind.
    func bytes(_ message: Message) -> [UInt8] {
        MessageBytes.encode(message, self.representation)
    }

    /// An object's metadata alone.
    static func partial(_ object: Message) -> Message {
        MetaV1.PartialObjectMetadata { $0.metadata = object.objectMeta }.underlying
    }
}

extension ResourceDefinition {
    /// The kind's table.
    /// - Parameter now: the reference time for ages.
    func table(_ include: Table.Include, now: Instant) -> Table {
        Table(of: self.schema, custom: self.custom, include: include, now: now)
    }

    /// Encodes one object in the representation that the client asked for.
    /// - Parameters:
    ///   - object: in the version to answer in.
    ///   - now: the reference time for ages in tables.
    func encode(_ object: Message, _ representation: Representation, now: Instant) -> [UInt8] {
        switch representation.form {
        case .object: return MessageBytes.encode(representation.visiblePart(of: object), representation)
        case .partialMetadata, .partialMetadataList:
            return MessageBytes.encode(ObjectEncoder.partial(object), representation)
        case .table(let include):
            let metadata = MetaV1.ListMeta { $0.resourceVersion = object.objectMeta.resourceVersion }
            let text = self.table(include, now: now)
                .json([object], metadata: metadata, hasColumns: representation.hasColumns)
            return MessageBytes.finish(text, representation)
        }
    }
}

internal import Core
internal import Documents
internal import KubernetesAPI

/// Reads an enveloped protobuf object.
enum ProtobufBody {
    static func decode(_ bytes: [UInt8], as schema: MessageSchema) throws -> Message {
        guard let envelope = StoredEnvelope(bytes) else {
            throw RequestBody.unrecognized(
                bytes,
                expected: schema.shortName,
                cause: "provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]"
            )
        }
        let kind = envelope.kind.isEmpty ? schema.shortName : envelope.kind
        let apiVersion = envelope.apiVersion.isEmpty ? schema.apiVersion : envelope.apiVersion
        try RequestBody.check(kind, apiVersion, against: schema) {
            RequestBody.unreadable(kind, apiVersion: apiVersion, expected: schema.shortName, cause: $0)
        }
        do {
            return try Self.message(bytes[envelope.raw], as: schema)
        } catch let error as WireError {
            throw RequestBody.unreadable(kind, apiVersion: apiVersion, expected: schema.shortName, cause: error.message)
        }
    }

    /// Reads the content of an envelope, and refuses it if it would cost too much to process.
    static func message(_ bytes: ArraySlice<UInt8>, as schema: MessageSchema) throws -> Message {
        let object = try bytes.withUnsafeBufferPointer { try Message(schema, protobuf: $0) }
        // Most bodies are spared the conversion. An object in a list takes two bytes at least, and each combining mark
        // begins with a byte from 0xCC on, or with a backslash in embedded JSON.
        let mayCostTooMuch =
            bytes.count > 2 * JSONValue.listedObjectsMax
            || bytes.count(where: { $0 >= 0xCC || $0 == 0x5C }) > String.marksInRowMax
        if mayCostTooMuch { try RequestBody.checkCost(of: object.jsonValue) }
        return object
    }
}

internal import Core
internal import KubernetesAPI
internal import Wire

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
            let object = try bytes[envelope.raw].withUnsafeBufferPointer { try Message(schema, protobuf: $0) }
            // Each combining mark begins with such a byte, or with a backslash in embedded JSON. Most bodies have few.
            if bytes.count(where: { $0 >= 0xCC || $0 == 0x5C }) > String.marksInRowMax {
                try RequestBody.checkCost(of: object.jsonValue)
            }
            return object
        } catch let error as WireError {
            throw RequestBody.unreadable(kind, apiVersion: apiVersion, expected: schema.shortName, cause: error.message)
        }
    }
}

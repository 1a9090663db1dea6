internal import Documents
internal import FoundationEssentials
internal import Linux

/// The documents that the runtime reads and writes as JSON: image parts, OCI configurations, CNI configurations and its
/// own records.
package enum JSONFile {
    /// Decodes a value from JSON; throws `corrupt` if that fails.
    package static func decode<Value: Decodable>(_ type: Value.Type, from bytes: [UInt8], _ what: String) throws
        -> Value
    {
        try Self.decoding(what) { try JSONDecoder().decode(type, from: Data(bytes)) }
    }

    /// Like `decode`, for a document that another program has written for Go's decoder, with keys in any case.
    package static func decodeForeign<Value: Decodable>(_ type: Value.Type, from bytes: [UInt8], _ what: String)
        throws -> Value
    {
        try Self.decoding(what) { try JSONValueDecoder.decode(type, from: bytes) }
    }

    private static func decoding<Value>(_ what: String, _ decode: () throws -> Value) throws -> Value {
        do {
            return try decode()
        } catch {
            throw RuntimeError(.corrupt, "\(what) is not valid", cause: error)
        }
    }

    /// JSON with sorted keys, so that equal values have equal bytes.
    package static func encode(_ value: some Encodable) throws -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return Array(try encoder.encode(value))
    }

    /// A value from a file; nil when there is no file.
    package static func read<Value: Decodable>(_ type: Value.Type, at path: String) throws -> Value? {
        do throws(SyscallError) {
            let bytes = try Files.read(path)
            do {
                return try JSONDecoder().decode(type, from: Data(bytes))
            } catch {
                throw SyscallError(call: "read", object: path, errno: ErrorNumber.invalid)
            }
        } catch {
            if error.isNotFound { return nil }
            throw error
        }
    }

    /// Replaces a file by a value's JSON, all or nothing.
    package static func write(_ value: some Encodable, to path: String, durable: Bool = true) throws {
        try Files.replace(path, with: try self.encode(value), durable: durable)
    }
}

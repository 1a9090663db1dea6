internal import APIRules
internal import Core
internal import Documents
internal import KubernetesAPI
internal import NIOCore
internal import Transport

/// Reads an object out of a request's body.
enum RequestBody {
    /// The longest body that is read.
    static let sizeBytesMax = 3 * 1024 * 1024
    /// The accepted media types of a request body.
    static let accepted = Representation.Encoding.allCases.map(\.rawValue)

    /// A decoded request body.
    struct Decoded {
        var object: Message
        /// Warnings from the request's field validation.
        var warnings: [String]

        /// Returns the object, and leaves the warnings for the answer to a request. They often explain an error, too.
        func object(warning request: ServerRequest) -> Message {
            self.warnings.forEach(request.notes.warn)
            return self.object
        }
    }

    /// Decodes the request body as an object of this kind.
    static func decode(_ request: ServerRequest, as kind: MessageSchema) async throws -> Message {
        let encoding = try Self.encoding(request)
        let decoded = try Self.decode(try await request.body(), encoding: encoding, as: kind, query: request.query)
        return decoded.object(warning: request)
    }

    /// Decodes the request body as an object of the resource's kind.
    static func decode(_ request: ServerRequest, of definition: ResourceDefinition) async throws -> Message {
        guard definition.custom != nil else { return try await Self.decode(request, as: definition.schema) }
        let encoding = try Self.encoding(request)
        guard encoding != .protobuf else {
            throw StatusError.unsupportedMediaType(accepted: Self.accepted(of: definition))
        }
        let bytes = try await request.body()
        let decoded = try CustomBody.decode(bytes, isYAML: encoding == .yaml, of: definition, request.query)
        return decoded.object(warning: request)
    }

    /// The accepted media types for a resource; custom resources do not support protobuf.
    static func accepted(of definition: ResourceDefinition) -> [String] {
        Representation.Encoding.allCases.filter { definition.custom == nil || $0 != .protobuf }.map(\.rawValue)
    }

    /// The encoding that `Content-Type` names; JSON where there is none.
    static func encoding(_ request: ServerRequest) throws -> Representation.Encoding {
        guard let header = request.headers.first("content-type"), !header.isEmpty else { return .json }
        guard let range = MediaRange(header), let encoding = Representation.Encoding(rawValue: range.name) else {
            throw StatusError.unsupportedMediaType(accepted: Self.accepted)
        }
        return encoding
    }

    static func decode(
        _ bytes: [UInt8],
        encoding: Representation.Encoding,
        as schema: MessageSchema,
        query: QueryParameters
    ) throws -> Decoded {
        switch encoding {
        case .protobuf: return Decoded(object: try ProtobufBody.decode(bytes, as: schema), warnings: [])
        case .json, .yaml:
            return try JSONBody.decode(bytes, isYAML: encoding == .yaml, as: schema, query)
        }
    }

    /// Refuses a document that would cost far more to process than its size suggests.
    static func checkCost(of value: JSONValue) throws(StatusError) {
        if let excess = value.excess { throw .badRequest("the request body is refused: \(excess)") }
    }

    /// Refuses an object of another kind or version than the endpoint's.
    static func check(
        _ kind: String,
        _ apiVersion: String,
        against schema: MessageSchema,
        makeError: (String) -> StatusError
    ) throws {
        let apiVersion = apiVersion.isEmpty ? schema.apiVersion : apiVersion
        guard kind != schema.shortName || apiVersion != schema.apiVersion else { return }
        // Evictions are still taken in their beta version, which has the same fields.
        if schema == PolicyV1.Eviction.schema, kind == schema.shortName, apiVersion == "policy/v1beta1" { return }
        let given = GroupVersionKind(apiVersion: apiVersion, kind: kind)
        guard ResourceRegistry.schema(of: given) != nil else {
            let cause = "no kind \"\(kind)\" is registered for version \"\(apiVersion)\" in scheme \"\(Self.scheme)\""
            throw makeError(cause)
        }
        guard kind == schema.shortName else {
            let group = GroupVersionKind(apiVersion: schema.apiVersion, kind: kind).group
            let package = group.isEmpty ? "core" : String(group.prefix { $0 != "." })
            let cause = "converting (\(given.version).\(kind)) to (\(package).\(schema.shortName)): unknown conversion"
            throw makeError(cause)
        }
        try Self.check(apiVersion: apiVersion, against: schema.apiVersion)
    }

    /// The name of the scheme in Kubernetes' error messages.
    private static let scheme = "pkg/api/legacyscheme/scheme.go:30"

    /// Refuses an object of another version than the endpoint's.
    static func check(apiVersion: String, against expected: String) throws {
        guard apiVersion != expected else { return }
        throw StatusError.badRequest(
            "the API version in the data (\(apiVersion)) does not match the expected API version (\(expected))"
        )
    }

    /// Returns the error for an undecodable body whose kind and version are known.
    static func unreadable(_ kind: String, apiVersion: String, expected: String, cause: String) -> StatusError {
        let version = GroupVersionKind(apiVersion: apiVersion, kind: kind).version
        return .badRequest("\(kind) in version \"\(version)\" cannot be handled as a \(expected): \(cause)")
    }

    /// Returns the error for an undecodable body whose kind is unknown.
    static func unrecognized(_ bytes: [UInt8], expected: String, cause: String) -> StatusError {
        .badRequest(
            "the object provided is unrecognized (must be of type \(expected)): \(cause) "
                + "(\(Self.summary(bytes)))"
        )
    }

    /// The beginning of a body as an error quotes it.
    private static func summary(_ bytes: [UInt8]) -> String {
        let shownMax = 30
        guard let first = bytes.first else { return "<empty>" }
        if first == UInt8(ascii: "{") {
            let text = String(decoding: bytes.prefix(shownMax), as: UTF8.self)
            return bytes.count > shownMax ? text + " ..." : text
        }
        let text = Hexadecimal.encode(bytes.prefix(shownMax))
        return bytes.count > shownMax ? text + " ..." : text
    }
}

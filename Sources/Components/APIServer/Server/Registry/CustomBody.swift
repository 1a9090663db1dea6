internal import APIRules
internal import Documents
internal import KubernetesAPI

/// Reads an object of a custom resource, strictly or not.
enum CustomBody {
    static func decode(
        _ bytes: [UInt8],
        isYAML: Bool,
        of definition: ResourceDefinition,
        _ query: QueryParameters
    ) throws -> RequestBody.Decoded {
        let (value, duplicates) = try JSONBody.parseObject(bytes, isYAML: isYAML, definition.kind)
        guard value["kind"] != nil else {
            throw RequestBody.unrecognized(
                bytes,
                expected: definition.kind,
                cause: "Object 'Kind' is missing in '\(value.text)'"
            )
        }
        return try Self.decode(value, duplicates: duplicates, of: definition, query: query)
    }

    static func decode(
        _ value: JSONValue,
        duplicates: JSONBody.Duplicates,
        of definition: ResourceDefinition,
        query: QueryParameters,
        makeError: ((String) -> StatusError)? = nil
    ) throws -> RequestBody.Decoded {
        let makeError = makeError ?? { Self.unreadable(value, definition: definition, cause: $0) }
        guard let custom = definition.custom else { throw StatusError.unknownPath }
        try RequestBody.check(apiVersion: value["apiVersion"]?.string ?? "", against: definition.apiVersion)
        var unknown: [String] = []
        let object: Message
        do {
            object = try custom.read(value, unknownFields: &unknown)
        } catch {
            throw makeError(error.message)
        }
        return try JSONBody.judge(object, unknown: unknown, duplicates: duplicates, query: query, makeError: makeError)
    }

    private static func unreadable(_ value: JSONValue, definition: ResourceDefinition, cause: String) -> StatusError {
        RequestBody.unreadable(
            value["kind"]?.string ?? definition.kind,
            apiVersion: value["apiVersion"]?.string ?? definition.apiVersion,
            expected: definition.kind,
            cause: cause
        )
    }
}

internal import Documents
internal import KubernetesAPI

/// Reads a JSON or YAML object, strictly or not.
enum JSONBody {
    /// The keys that a text had twice.
    struct Duplicates {
        /// The paths of the duplicate keys in JSON.
        var json: [String] = []
        /// The messages that describe the duplicate keys in YAML.
        var yaml: [String] = []
    }

    static func decode(
        _ bytes: [UInt8],
        isYAML: Bool,
        as schema: MessageSchema,
        _ query: QueryParameters
    ) throws -> RequestBody.Decoded {
        let (value, duplicates) = try Self.parseObject(bytes, isYAML: isYAML, schema.shortName)
        return try Self.decode(value, duplicates: duplicates, as: schema, query: query)
    }

    /// - Parameter makeError: makes the error for a cause; nil uses the usual error for request bodies.
    static func decode(
        _ value: JSONValue,
        duplicates: Duplicates = Duplicates(),
        as schema: MessageSchema,
        query: QueryParameters,
        makeError: ((String) -> StatusError)? = nil
    ) throws -> RequestBody.Decoded {
        let kind = value["kind"]?.string.flatMap { $0.isEmpty ? nil : $0 } ?? schema.shortName
        let apiVersion = value["apiVersion"]?.string ?? schema.apiVersion
        let makeError =
            makeError ?? { RequestBody.unreadable(kind, apiVersion: apiVersion, expected: schema.shortName, cause: $0) }
        try RequestBody.check(kind, apiVersion, against: schema, makeError: makeError)
        var decoder = MessageJSONDecoder()
        let object: Message
        do {
            object = try decoder.decode(value, as: schema)
        } catch {
            throw makeError(error.message)
        }
        return try Self.judge(
            object,
            unknown: decoder.unknownFields,
            duplicates: duplicates,
            query: query,
            makeError: makeError
        )
    }

    /// Ignores, warns of or rejects unknown and duplicate fields, according to the request's `fieldValidation`.
    static func judge(
        _ object: Message,
        unknown: [String],
        duplicates: Duplicates,
        query: QueryParameters,
        makeError: (String) -> StatusError
    ) throws -> RequestBody.Decoded {
        // A field that is both unknown and duplicate is reported only as unknown.
        let known = duplicates.json.filter { !unknown.contains($0) }
        let strictErrors =
            unknown.map { "unknown field \"\($0)\"" } + known.map { "duplicate field \"\($0)\"" }
        switch WriteQuery.fieldValidation(query) {
        case .ignore: return RequestBody.Decoded(object: object, warnings: [])
        case .warn: return RequestBody.Decoded(object: object, warnings: duplicates.yaml + strictErrors)
        case .strict:
            var errors = strictErrors
            if !duplicates.yaml.isEmpty {
                errors.insert(YAMLReader.unmarshalErrors(duplicates.yaml), at: 0)
            }
            guard errors.isEmpty else {
                throw makeError("strict decoding error: " + errors.joined(separator: ", "))
            }
            return RequestBody.Decoded(object: object, warnings: [])
        }
    }

    /// Parses JSON or YAML, and throws unless it is an object.
    static func parseObject(
        _ bytes: [UInt8],
        isYAML: Bool,
        _ kind: String
    ) throws -> (value: JSONValue, duplicates: Duplicates) {
        let parsed = try Self.parse(bytes, isYAML: isYAML, kind)
        guard case .object = parsed.value else {
            throw RequestBody.unrecognized(
                bytes,
                expected: kind,
                cause:
                    "couldn't get version/kind; json parse error: "
                    + "json: cannot unmarshal \(parsed.value.kindName) into Go "
                    + "value of type struct { APIVersion string \"json:\\\"apiVersion,omitempty\\\"\"; "
                    + "Kind string \"json:\\\"kind,omitempty\\\"\" }"
            )
        }
        try RequestBody.checkCost(of: parsed.value)
        return parsed
    }

    private static func parse(
        _ bytes: [UInt8],
        isYAML: Bool,
        _ kind: String
    ) throws -> (value: JSONValue, duplicates: Duplicates) {
        if isYAML {
            do {
                let (value, duplicates) = try YAMLReader.valueWithDuplicates(bytes)
                return (value, Duplicates(yaml: duplicates))
            } catch {
                throw RequestBody.unrecognized(bytes, expected: kind, cause: error.message)
            }
        }
        var parser = JSONParser(bytes)
        do {
            return (try parser.parse(), Duplicates(json: parser.duplicates))
        } catch {
            let cause = "couldn't get version/kind; json parse error: \(error.message)"
            throw RequestBody.unrecognized(bytes, expected: kind, cause: cause)
        }
    }
}

internal import FoundationEssentials

/// Converts between `Codable` values and JSON by Kubernetes' conventions: a date is RFC 3339, and data are base64.
enum CodableJSON {
    static func decode<Decoded: Decodable>(_ type: Decoded.Type, from bytes: [UInt8]) throws -> Decoded {
        let decoder = JSONDecoder()
        if let key = ParsedDocument.key { decoder.userInfo[key] = try ParsedDocument(bytes) }
        decoder.dateDecodingStrategy = .custom { decoder in
            guard let time = TimeText.decode(try String(from: decoder).uppercased()) else {
                let rule = "must be a time such as 2006-01-02T15:04:05Z"
                throw DecodingError.dataCorrupted(.init(codingPath: decoder.codingPath, debugDescription: rule))
            }
            return Date(timeIntervalSince1970: Double(time.seconds) + Double(time.nanoseconds) / 1e9)
        }
        return try decoder.decode(type, from: Data(bytes))
    }

    static func encode(_ value: some Encodable) throws -> JSONValue {
        let encoder = JSONEncoder()
        encoder.dateEncodingStrategy = .custom { date, encoder in
            guard let seconds = Int64(exactly: date.timeIntervalSince1970.rounded(.down)) else {
                throw EncodingError.invalidValue(
                    date,
                    .init(codingPath: encoder.codingPath, debugDescription: "must be finite")
                )
            }
            try TimeText.encode(seconds: seconds).encode(to: encoder)
        }
        return try JSONParser.parse([UInt8](try encoder.encode(value)))
    }

    /// Describes an error by the path of its field.
    static func reason(for error: any Error) -> String {
        switch error {
        case DecodingError.keyNotFound(let key, let context):
            Self.reason("required value is missing", at: context.codingPath + [key])
        case DecodingError.valueNotFound(_, let context): Self.reason("must not be null", at: context.codingPath)
        // The text is always valid. This is how the decoder reports such a number, without naming its field.
        case DecodingError.dataCorrupted(let context) where context.debugDescription.hasSuffix("not valid JSON."):
            "a number has a fraction or is out of range, and so does not fit its property"
        case DecodingError.typeMismatch(_, let context), DecodingError.dataCorrupted(let context):
            Self.reason(context.debugDescription, at: context.codingPath)
        case EncodingError.invalidValue(_, let context): Self.reason(context.debugDescription, at: context.codingPath)
        default: "\(error)"
        }
    }

    private static func reason(_ problem: String, at path: [any CodingKey]) -> String {
        let steps = path.map { key in key.intValue.map { "[\($0)]" } ?? ".\(key.stringValue)" }
        return path.isEmpty ? problem : "\(steps.joined().dropFirst()): \(problem)"
    }
}

extension JSONValue {
    /// Creates the JSON of a value, in the form that it has in a custom resource.
    /// - Throws: The error of the value's `encode(to:)`, `EncodingError` for a number or date that is not finite, and
    ///   ``JSONError`` if the value is nested too deeply.
    public init(encoding value: some Encodable) throws { self = try CodableJSON.encode(value).sorted }
}

/// `Codable` support, for third-party documents such as CNI results and seccomp profiles. The key order is lost.
extension JSONValue: Codable {
    /// Decodes any JSON value.
    /// - Throws: `DecodingError` if the decoder holds a value that JSON cannot represent.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if let value = ParsedDocument.value(of: decoder) {
            self = value
        } else if container.decodeNil() {
            self = .null
        } else if let value = try? container.decode(Bool.self) {
            self = .bool(value)
        } else if let value = try? container.decode(Int64.self) {
            self = .integer(value)
        } else if let value = try? container.decode(Double.self) {
            self = .double(value)
        } else if let value = try? container.decode(String.self) {
            self = .string(value)
        } else if let value = try? container.decode([JSONValue].self) {
            self = .array(value)
        } else {
            self = .object(JSONObject(byKey: try container.decode([String: JSONValue].self)))
        }
    }

    /// Encodes the value.
    /// - Throws: The encoder's errors.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .null: try container.encodeNil()
        case .bool(let value): try container.encode(value)
        case .integer(let value): try container.encode(value)
        case .double(let value): try container.encode(value)
        case .string(let value): try container.encode(value)
        case .array(let values): try container.encode(values)
        case .object(let object):
            try container.encode(Dictionary(object.map { ($0.key, $0.value) }, uniquingKeysWith: { $1 }))
        }
    }
}

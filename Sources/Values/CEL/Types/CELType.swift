/// The static type of a CEL expression.
package indirect enum CELType: Hashable, Sendable {
    /// A dynamic type: operations on the value are checked at evaluation.
    case dyn
    /// The type of an expression that already has an error.
    case error
    case null, bool, int, uint, double, string, bytes, timestamp, duration
    case list(CELType)
    case map(CELType, CELType)
    case optional(CELType)
    case type(CELType)
    /// A record with known fields.
    case object(CELObjectType)
    /// A library's type.
    case opaque(String)
    /// A type parameter: any type, but the same one wherever the name occurs in a declaration.
    case parameter(String)

    /// The type's name in the error messages of cel-go's checker.
    var shown: String {
        switch self {
        case .error: "!error!"
        case .null: "null"
        case .timestamp: "timestamp"
        case .duration: "duration"
        case .parameter(let name): name
        default: self.text { $0.shown }
        }
    }

    private func text(_ part: (CELType) -> String) -> String {
        switch self {
        case .dyn, .error: "dyn"
        case .null: "null_type"
        case .bool: "bool"
        case .int: "int"
        case .uint: "uint"
        case .double: "double"
        case .string: "string"
        case .bytes: "bytes"
        case .timestamp: "google.protobuf.Timestamp"
        case .duration: "google.protobuf.Duration"
        case .list(let element): "list(\(part(element)))"
        case .map(let key, let value): "map(\(part(key)), \(part(value)))"
        case .optional(let value): "optional_type(\(part(value)))"
        case .type(let value): "type(\(part(value)))"
        case .object(let type): type.name
        case .opaque(let name): name
        case .parameter(let name): name
        }
    }

    /// A signature as cel-go shows it: `(int, string)`, `list(int).(int)`.
    static func signature(_ types: [CELType], isMethod: Bool) -> String {
        guard isMethod, let target = types.first else { return "(\(types.map(\.shown).joined(separator: ", ")))" }
        return "\(target.shown).(\(types.dropFirst().map(\.shown).joined(separator: ", ")))"
    }
}

extension CELType: CustomStringConvertible {
    /// The type's name as values report it at evaluation.
    package var description: String { self.text { $0.description } }
}

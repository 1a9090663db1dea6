/// An argument of a D-Bus message.
package enum BusValue: Hashable, Sendable {
    case bool(Bool)
    case int32(Int32)
    case uint32(UInt32)
    case uint64(UInt64)
    case string(String)
    /// An array, with the signature of its elements, which an empty one needs too.
    case array(of: String, [BusValue])
    case structure([BusValue])
    /// An element of a dictionary whose keys are strings.
    indirect case entry(String, BusValue)
    indirect case variant(BusValue)

    /// Returns an array of strings.
    package static func strings(_ texts: [String]) -> BusValue { .array(of: "s", texts.map(BusValue.string)) }

    /// The type, in the notation of the D-Bus specification.
    var signature: String {
        switch self {
        case .bool: "b"
        case .int32: "i"
        case .uint32: "u"
        case .uint64: "t"
        case .string: "s"
        case .array(let element, _): "a" + element
        case .structure(let fields): "(" + fields.map(\.signature).joined() + ")"
        case .entry(_, let value): "{s\(value.signature)}"
        case .variant: "v"
        }
    }
}

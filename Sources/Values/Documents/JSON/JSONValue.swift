/// Any JSON value. Objects keep the order of their keys.
@usableFromInline package enum JSONValue: Hashable, Sendable {
    case null
    case bool(Bool)
    /// A number without fraction or exponent that fits into an `Int64`.
    case integer(Int64)
    case double(Double)
    case string(String)
    case array([JSONValue])
    case object(JSONObject)
}

extension JSONValue {
    @inlinable package var object: JSONObject? {
        guard case .object(let object) = self else { return nil }
        return object
    }

    @inlinable package var array: [JSONValue]? {
        guard case .array(let array) = self else { return nil }
        return array
    }

    @inlinable package var string: String? {
        guard case .string(let string) = self else { return nil }
        return string
    }

    @inlinable package var integer: Int64? {
        guard case .integer(let integer) = self else { return nil }
        return integer
    }

    @inlinable package var bool: Bool? {
        guard case .bool(let bool) = self else { return nil }
        return bool
    }

    /// The member of an object; nil if there is none or the value is not an object.
    @inlinable package subscript(key: String) -> JSONValue? { self.object?[key] }

    /// The value's type name in the error messages of Go's decoder.
    package var kindName: String {
        switch self {
        case .null: "null"
        case .bool: "bool"
        case .integer, .double: "number"
        case .string: "string"
        case .array: "array"
        case .object: "object"
        }
    }
}

extension JSONValue: ExpressibleByStringLiteral, ExpressibleByIntegerLiteral, ExpressibleByBooleanLiteral,
    ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral, ExpressibleByNilLiteral, ExpressibleByFloatLiteral
{
    @inlinable package init(stringLiteral value: String) { self = .string(value) }
    @inlinable package init(integerLiteral value: Int64) { self = .integer(value) }
    @inlinable package init(booleanLiteral value: Bool) { self = .bool(value) }
    @inlinable package init(floatLiteral value: Double) { self = .double(value) }
    @inlinable package init(nilLiteral: ()) { self = .null }
    @inlinable package init(arrayLiteral elements: JSONValue...) { self = .array(elements) }

    @inlinable package init(dictionaryLiteral elements: (String, JSONValue)...) {
        self = .object(JSONObject(elements))
    }
}

extension JSONValue {
    /// The value with the members of all objects in the order of their names, as Go writes maps.
    package var sorted: JSONValue {
        switch self {
        case .null, .bool, .integer, .double, .string: self
        case .array(let elements): .array(elements.map(\.sorted))
        case .object(let object):
            .object(
                JSONObject(
                    object.membersByName.map { ($0.key, $0.value.sorted) }
                )
            )
        }
    }
}

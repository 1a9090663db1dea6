/// Any JSON value. Objects keep the order of their keys.
public enum JSONValue: Hashable, Sendable {
    /// The value `null`.
    case null
    /// `true` or `false`.
    case bool(Bool)
    /// A number without fraction or exponent that fits into an `Int64`.
    case integer(Int64)
    /// Any other number.
    case double(Double)
    /// A string.
    case string(String)
    /// An array.
    case array([JSONValue])
    /// An object.
    case object(JSONObject)
}

extension JSONValue {
    /// True for `null`.
    @inlinable public var isNull: Bool {
        if case .null = self { true } else { false }
    }

    /// True for an array or an object.
    @inlinable package var isContainer: Bool {
        switch self {
        case .array, .object: true
        case .null, .bool, .integer, .double, .string: false
        }
    }

    /// The members; nil if the value is not an object.
    @inlinable public var object: JSONObject? {
        guard case .object(let object) = self else { return nil }
        return object
    }

    /// The elements; nil if the value is not an array.
    @inlinable public var array: [JSONValue]? {
        guard case .array(let array) = self else { return nil }
        return array
    }

    /// The text; nil if the value is not a string.
    @inlinable public var string: String? {
        guard case .string(let string) = self else { return nil }
        return string
    }

    /// The number; nil if the value is not an integer.
    @inlinable public var integer: Int64? {
        guard case .integer(let integer) = self else { return nil }
        return integer
    }

    /// The truth value; nil if the value is not a Boolean.
    @inlinable public var bool: Bool? {
        guard case .bool(let bool) = self else { return nil }
        return bool
    }

    /// The member of an object; nil if there is none or the value is not an object.
    @inlinable public subscript(key: String) -> JSONValue? { self.object?[key] }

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
    @inlinable public init(stringLiteral value: String) { self = .string(value) }
    @inlinable public init(integerLiteral value: Int64) { self = .integer(value) }
    @inlinable public init(booleanLiteral value: Bool) { self = .bool(value) }
    @inlinable public init(floatLiteral value: Double) { self = .double(value) }
    @inlinable public init(nilLiteral: ()) { self = .null }
    @inlinable public init(arrayLiteral elements: JSONValue...) { self = .array(elements) }

    @inlinable public init(dictionaryLiteral elements: (String, JSONValue)...) {
        self = .object(JSONObject(elements))
    }
}

extension JSONValue {
    /// The value with the members of all objects in the order of their names, as Go writes maps.
    package var sorted: JSONValue { self.reordered ?? self }

    /// The sorted value; nil if this one is sorted.
    private var reordered: JSONValue? {
        let inner = self.replacingChildren { _, _, child in child.reordered }
        guard case .object(let object) = inner ?? self, !object.isSorted else { return inner }
        return .some(.object(JSONObject(distinct: object.membersByName)))
    }

    /// Returns the value with those arrays and objects in it replaced for which `replacement` returns another. It is
    /// given the index of each, and its key if it is a member.
    /// - Returns: nil if nothing was replaced, in which case nothing was copied either.
    package func replacingChildren(_ replacement: (Int, String?, JSONValue) -> JSONValue?) -> JSONValue? {
        var isChanged = false
        switch self {
        case .array(var elements):
            for index in elements.indices where elements[index].isContainer {
                guard let new = replacement(index, nil, elements[index]) else { continue }
                elements[index] = new
                isChanged = true
            }
            if isChanged { return .some(.array(elements)) }
        case .object(var object):
            for index in object.members.indices where object.members[index].value.isContainer {
                let member = object.members[index]
                guard let new = replacement(index, member.key, member.value) else { continue }
                object.set(new, member.key, at: index)
                isChanged = true
            }
            if isChanged { return .some(.object(object)) }
        case .null, .bool, .integer, .double, .string: break
        }
        return .none
    }
}

extension JSONValue {
    /// Parses JSON text.
    /// - Throws: ``JSONError`` if the text is not JSON, or is nested too deeply.
    public init(parsing text: String) throws(JSONError) { self = try JSONParser.parse(Array(text.utf8)) }
}

internal import Documents
internal import KubernetesAPI

/// Rules for lists of type `set` or `map`: finds duplicate elements, and pairs elements with their previous values.
enum ListElements {
    /// Returns each element's previous value, if known. Elements can be paired only in lists of type `map`, by their
    /// keys.
    static func olds(of elements: [JSONValue], from old: JSONValue?, _ schema: StructuralSchema) -> [JSONValue?] {
        guard let old = old?.array, schema.listType == "map" else {
            return Array(repeating: nil, count: elements.count)
        }
        let byKeys = Dictionary(old.map { (Self.keys($0, schema), $0) }, uniquingKeysWith: { first, _ in first })
        return elements.map { byKeys[Self.keys($0, schema)] }
    }

    /// Returns `old` with its lists of type `set` or `map` in the order that they have in `new`, wherever they have the
    /// same elements. The order of such lists does not count when a rule compares them.
    static func aligned(_ old: JSONValue, with new: JSONValue, _ schema: StructuralSchema) -> JSONValue {
        guard old != new else { return old }
        switch (old, new) {
        case (.object(let members), .object):
            let pairs = members.members.map { member -> (String, JSONValue) in
                guard let inner = schema.member(member.key), let value = new[member.key] else {
                    return (member.key, member.value)
                }
                return (member.key, Self.aligned(member.value, with: value, inner))
            }
            return .object(JSONObject(pairs))
        case (.array(let olds), .array(let news)) where olds.count == news.count:
            if schema.listType == "set" { return Set(olds) == Set(news) ? new : old }
            let paired = schema.listType == "map" ? Self.olds(of: news, from: old, schema).compactMap(\.self) : olds
            guard let items = schema.items, Set(paired) == Set(olds), paired.count == olds.count else { return old }
            return .array(zip(paired, news).map { Self.aligned($0, with: $1, items) })
        default: return old
        }
    }

    /// The key values that identify an element of a list of type `map`.
    private static func keys(_ element: JSONValue, _ schema: StructuralSchema) -> [JSONValue?] {
        schema.listMapKeys.map { element[$0] ?? schema.items?.properties[$0]?.standard }
    }

    /// Returns errors for duplicate elements in lists of type `set` or `map`.
    static func duplicates(_ value: JSONValue, schema: StructuralSchema, at place: SchemaPlace) -> [FieldError] {
        switch value {
        case .null, .bool, .integer, .double, .string: return []
        case .object(let object):
            var errors: [FieldError] = []
            for member in object.membersByName where member.value.isContainer {
                guard let inner = schema.member(member.key) else { continue }
                errors += Self.duplicates(member.value, schema: inner, at: place.child(member.key))
            }
            return errors
        case .array(let elements):
            var errors = Self.duplicates(elements, schema: schema, at: place)
            if let items = schema.items {
                for (index, element) in elements.enumerated() {
                    errors += Self.duplicates(element, schema: items, at: place.index(index))
                }
            }
            return errors
        }
    }

    private static func duplicates(
        _ elements: [JSONValue],
        schema: StructuralSchema,
        at place: SchemaPlace
    ) -> [FieldError] {
        switch schema.listType {
        case "set":
            var seen: Set<JSONValue> = []
            return elements.enumerated().filter { !seen.insert($0.element).inserted }
                .map { .duplicate(place.index($0.offset).path, BadValue($0.element)) }
        case "map":
            var seen = Set<[JSONValue?]>(minimumCapacity: elements.count)
            return elements.enumerated().filter { !seen.insert(Self.keys($0.element, schema)).inserted }
                .map { index, element in
                    let keys = JSONObject(schema.listMapKeys.compactMap { name in element[name].map { (name, $0) } })
                    return .duplicate(place.index(index).path, BadValue(.object(keys)))
                }
        default: return []
        }
    }
}

/// Access to the objects of any kind, by names with dots between them: `metadata.name`.
extension JSONValue {
    package init(strings: [String]) { self = .array(strings.map(JSONValue.string)) }

    /// The value at a path; nil if it is missing. Setting a value makes the objects above it, and nil removes it.
    package subscript(at path: String) -> JSONValue? {
        get { self[names: path.parts(".")[...]] }
        set { self[names: path.parts(".")[...]] = newValue }
    }

    /// The entry of the map at a path, whose key may contain dots.
    package subscript(at path: String, key key: String) -> JSONValue? {
        get { self[names: (path.parts(".") + [key])[...]] }
        set { self[names: (path.parts(".") + [key])[...]] = newValue }
    }

    private subscript(names names: ArraySlice<String>) -> JSONValue? {
        get { names.reduce(Optional(self)) { $0?[$1] } }
        set {
            guard let name = names.first else { return self = newValue ?? .null }
            if case .none = newValue, case .none = self[names: names] { return }
            var object = self.object ?? JSONObject()
            if names.count == 1 {
                object[name] = newValue
            } else {
                var member = object[name] ?? .null
                member[names: names.dropFirst()] = newValue
                object[name] = member
            }
            self = .object(object)
        }
    }

    /// The string at a path; empty if there is none.
    package func text(_ path: String) -> String { self[at: path]?.string ?? "" }

    /// The list at a path; empty if there is none.
    package func list(_ path: String) -> [JSONValue] { self[at: path]?.array ?? [] }

    /// The list of strings at a path.
    package func texts(_ path: String) -> [String] { self.list(path).compactMap(\.string) }

    /// True if there is a value other than null at a path.
    package func has(_ path: String) -> Bool { self[at: path] ?? .null != .null }

    /// The members of the object at a path, in the order of their names.
    package func members(_ path: String) -> [JSONObject.Member] {
        (self[at: path]?.object?.members ?? []).sorted { $0.key < $1.key }
    }

    /// The map of strings at a path.
    package func labels(_ path: String = "metadata.labels") -> [String: String] {
        Dictionary(self.members(path).map { ($0.key, $0.value.plainText) }) { first, _ in first }
    }

    /// The value as Go's `%v` prints it: `map[a:[1 2]]`.
    package var plainText: String {
        switch self {
        case .null: "<nil>"
        case .string(let text): text
        case .array(let elements): "[" + elements.map(\.plainText).joined(separator: " ") + "]"
        case .object: "map[" + self.members("").map { "\($0.key):\($0.value.plainText)" }.joined(separator: " ") + "]"
        case .bool, .integer, .double: self.text
        }
    }
}

/// Composite values, which Kubernetes' messages show as JSON. An empty list or map is Go's nil, and so `null`.
extension BadValue {
    /// The beginnings of JSON names that are all capitals in the names of Go's fields.
    private static let initialisms = ["api", "cel", "cidr", "csi", "dns", "http", "ip", "se", "tls", "uid", "url"]

    /// Any JSON value.
    package static func json(_ value: JSONValue) -> BadValue { .raw(value.text) }

    /// A list of strings.
    package static func list(_ values: [String]) -> BadValue { .array(values.map(JSONValue.string)) }

    /// A list of the values of an open enum.
    package static func list(_ values: [some OpenEnum]) -> BadValue { .list(values.map(\.rawValue)) }

    /// A list of numbers.
    package static func list(_ values: [Int32]) -> BadValue { .array(values.map { .integer(Int64($0)) }) }

    /// A map of strings, sorted by key.
    package static func map(_ values: [String: String]) -> BadValue {
        values.isEmpty ? .null : .json(.object(JSONObject(byKey: values.mapValues(JSONValue.string))))
    }

    /// A message as the API shows it.
    package static func message(_ message: (some TypedMessage)?) -> BadValue {
        .json(message?.underlying.jsonValue ?? .null)
    }

    /// A message as Go encodes kube-apiserver's internal types: with all its fields, under their names in Go.
    package static func structure(_ message: (some TypedMessage)?) -> BadValue { BadValue(message?.fieldValue) }

    /// A list of messages, each shown as by `structure`.
    package static func structures(_ messages: [some TypedMessage]) -> BadValue {
        .array(messages.map { Self.internalForm(of: $0.fieldValue) })
    }

    /// The value of any field. Messages are shown as by `structure`.
    package init(_ value: Value?) {
        if case .string(let text) = value {
            self = .string(text)
        } else {
            self = value.map { .json(Self.internalForm(of: $0)) } ?? .null
        }
    }

    private static func array(_ elements: [JSONValue]) -> BadValue {
        elements.isEmpty ? .null : .json(.array(elements))
    }

    private static func internalForm(of value: Value) -> JSONValue {
        switch value {
        case .bool(let bool): return .bool(bool)
        case .int(let number): return .integer(number)
        case .uint(let number): return .integer(Int64(clamping: number))
        case .double(let number): return .double(number)
        case .string(let text): return .string(text)
        case .bytes(let bytes): return .string(Base64.encode(bytes))
        case .list(let elements): return .array(elements.map(Self.internalForm))
        case .map(let entries):
            let members = entries.map { ($0.key, Self.internalForm(of: $0.value)) }
            return .object(JSONObject(members.sorted { $0.0 < $1.0 }))
        case .message(let message):
            // The types that all groups share have no internal twins.
            let isShared = message.schema.jsonForm != nil || message.schema.name.contains("meta.v1.")
            return isShared ? message.jsonValue : .object(JSONObject(Self.internalMembers(of: message)))
        }
    }

    private static func internalMembers(of message: Message) -> [(String, JSONValue)] {
        message.schema.fieldsInJSONOrder.flatMap { field -> [(String, JSONValue)] in
            let value = message[field.number] ?? Self.zero(of: field)
            if field.isInline, case .message(let inner) = value { return Self.internalMembers(of: inner) }
            guard let name = field.json else { return [] }
            let word = String(decoding: name.utf8.prefix(while: NameRules.isLowerLetter), as: UTF8.self)
            let capitals = Self.initialisms.contains(word) ? word.count : 1
            let goName = name.prefix(capitals).uppercased() + String(name.dropFirst(capitals))
            return [(goName, value.map(Self.internalForm) ?? .null)]
        }
    }

    private static func zero(of field: FieldSchema) -> Value? {
        guard field.label == .singular, !field.isPointer else { return nil }
        return switch field.kind {
        case .message(let schema): .message(Message(schema))
        case .bytes: nil
        case .bool: .bool(false)
        case .string: .string("")
        default: .int(0)
        }
    }
}

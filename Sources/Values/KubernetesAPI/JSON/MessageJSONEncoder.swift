/// Writes messages as the JSON that Kubernetes' Go types give, key order and omission included.
package struct MessageJSONEncoder {
    package private(set) var writer: JSONWriter
    /// True while members are written by name, as in the metadata of a custom resource.
    private var isSorted = false

    package init(reserving capacity: Int = 0) {
        self.writer = JSONWriter(reserving: capacity)
    }

    /// Returns the JSON text of a message. For a kind, `kind` and `apiVersion` come first.
    package static func encode(_ message: Message, withTypeMeta: Bool = true) -> [UInt8] {
        var encoder = Self(reserving: 1024)
        encoder.message(message, withTypeMeta: withTypeMeta)
        return encoder.writer.bytes
    }

    package mutating func message(_ message: Message, withTypeMeta: Bool) {
        if let form = JSONForm(message.schema) { return self.form(form, message) }
        self.writer.raw("{" as StaticString)
        var isFirst = true
        if withTypeMeta, message.schema.isKind {
            self.writer.raw(#""kind":"# as StaticString)
            self.writer.string(message.schema.shortName)
            self.writer.raw(#","apiVersion":"# as StaticString)
            self.writer.string(message.schema.apiVersion)
            isFirst = false
        }
        self.fields(of: message, &isFirst)
        self.writer.raw("}" as StaticString)
    }

    private mutating func fields(of message: Message, _ isFirst: inout Bool) {
        let schema = message.schema
        guard self.isSorted else { return message.forEachMember { self.member($0, value: $1, of: schema, &isFirst) } }
        var members: [(field: FieldSchema, value: Value?)] = []
        members.reserveCapacity(8)
        message.forEachMember { members.append(($0, $1)) }
        members.sort { $0.field.jsonBytes.lexicographicallyPrecedes($1.field.jsonBytes) }
        for (field, value) in members { self.member(field, value: value, of: schema, &isFirst) }
    }

    private mutating func member(_ field: FieldSchema, value: Value?, of schema: MessageSchema, _ isFirst: inout Bool) {
        if !isFirst { self.writer.raw("," as StaticString) }
        isFirst = false
        self.writer.string(utf8: field.jsonBytes)
        self.writer.raw(":" as StaticString)
        guard let value else { return self.absent(field, in: schema) }
        self.field(value, withTypeMeta: Self.isTyped(field, in: schema))
    }

    /// The value that parsing a message's text would give. Only its rare parts are in fact written and parsed.
    static func value(_ message: Message, withTypeMeta: Bool) -> JSONValue {
        let schema = message.schema
        guard !schema.hasJSONForm else { return Self.parsed { $0.message(message, withTypeMeta: withTypeMeta) } }
        var members: [JSONObject.Member] = []
        members.reserveCapacity(message.setFields.count + 2)
        if withTypeMeta, schema.isKind {
            members.append(JSONObject.Member(key: "kind", value: .string(schema.shortName)))
            members.append(JSONObject.Member(key: "apiVersion", value: .string(schema.apiVersion)))
        }
        message.forEachMember { field, value in
            let json =
                if let value {
                    Self.value(value, withTypeMeta: Self.isTyped(field, in: schema))
                } else {
                    Self.parsed { $0.absent(field, in: schema) }
                }
            members.append(JSONObject.Member(key: String(decoding: field.jsonBytes, as: UTF8.self), value: json))
        }
        return .object(JSONObject(distinct: members))
    }

    private static func value(_ value: Value, withTypeMeta: Bool) -> JSONValue {
        switch value {
        case .bool(let bool): return .bool(bool)
        case .int(let int): return .integer(int)
        case .string(let text): return .string(text)
        case .bytes(let bytes): return .string(Base64.encode(bytes))
        case .uint, .double: return Self.parsed { $0.field(value) }
        case .message(let message): return Self.value(message, withTypeMeta: withTypeMeta)
        case .list(let values): return .array(values.map { Self.value($0, withTypeMeta: withTypeMeta) })
        case .map(let values):
            var members = values.map {
                JSONObject.Member(key: $0.key, value: Self.value($0.value, withTypeMeta: false))
            }
            members.sort { $0.key < $1.key }
            return .object(JSONObject(distinct: members))
        }
    }

    private static func parsed(_ write: (inout Self) -> Void) -> JSONValue {
        var encoder = Self(reserving: 56)
        write(&encoder)
        // Only raw JSON can be invalid, and validation refuses that.
        return (try? JSONParser.parse(encoder.writer.bytes)) ?? .null
    }

    /// True if the objects in a field carry `apiVersion` and `kind`. The API server adds them only to volume claim
    /// templates.
    static func isTyped(_ field: FieldSchema, in schema: MessageSchema) -> Bool {
        schema == AppsV1.StatefulSetSpec.schema && field.message == CoreV1.PersistentVolumeClaim.schema
    }

    private mutating func absent(_ field: FieldSchema, in schema: MessageSchema) {
        guard field.label == .singular else {
            // The server gives a list an empty `items` slice, not a nil one.
            let isItems = schema.metadata == "list" && field.json == "items"
            return self.writer.raw(isItems ? "[]" : "null" as StaticString)
        }
        guard !field.isPointer else { return self.writer.raw("null" as StaticString) }
        switch field.kind {
        case .message(let inner): self.message(Message(inner), withTypeMeta: false)
        case .bool: self.writer.raw("false" as StaticString)
        case .string: self.writer.raw(#""""# as StaticString)
        case .bytes: self.writer.raw("null" as StaticString)
        default: self.writer.raw("0" as StaticString)
        }
    }

    private mutating func field(_ value: Value, withTypeMeta: Bool = false) {
        switch value {
        case .bool(let bool): self.writer.raw(bool ? "true" : "false" as StaticString)
        case .int(let int): self.writer.raw(String(int))
        case .uint(let uint): self.writer.raw(String(uint))
        case .double(let double): self.writer.number(double)
        case .string(let string): self.writer.string(string)
        case .bytes(let bytes): self.writer.string(Base64.encode(bytes))
        case .message(let message): self.message(message, withTypeMeta: withTypeMeta)
        case .list(let values):
            self.writer.raw("[" as StaticString)
            for (index, value) in values.enumerated() {
                if index > 0 { self.writer.raw("," as StaticString) }
                self.field(value, withTypeMeta: withTypeMeta)
            }
            self.writer.raw("]" as StaticString)
        case .map(let values):
            self.writer.raw("{" as StaticString)
            for (index, entry) in values.sorted(by: { $0.key < $1.key }).enumerated() {
                if index > 0 { self.writer.raw("," as StaticString) }
                self.writer.string(entry.key)
                self.writer.raw(":" as StaticString)
                self.field(entry.value)
            }
            self.writer.raw("}" as StaticString)
        }
    }

    private mutating func form(_ form: JSONForm, _ message: Message) {
        switch form {
        case .strings:
            guard let items = message[FieldNumber.Verbs.items], case .list = items else { return self.null() }
            self.field(items)
        case .emptyObject, .notInJSON: self.writer.raw("{}" as StaticString)
        case .rawValue, .rawObject:
            guard case .bytes(let raw) = message[JSONForm.rawField(of: message.schema)], !raw.isEmpty else {
                return self.null()
            }
            guard self.isSorted, !FieldsText.isCanonical(raw), let value = try? JSONParser.parse(raw) else {
                return self.writer.raw(raw)
            }
            self.writer.value(value, isSorted: true)
        case .objectOrArray, .objectOrStrings:
            typealias Field = FieldNumber.JSONSchemaPropsOrArray
            self.either(message[Field.jSONSchemas] ?? message[Field.schema])
        case .objectOrBool:
            typealias Field = FieldNumber.JSONSchemaPropsOrBool
            self.either(message[Field.schema] ?? message[Field.allows] ?? .bool(false))
        case .quantity:
            let text: String = message[FieldNumber.Quantity.string]
            self.writer.string(text.isEmpty ? "0" : text)
        case .duration: self.writer.string(DurationText.encode(nanoseconds: message[FieldNumber.Duration.duration]))
        case .time, .microTime:
            guard !message.isEmpty else { return self.null() }
            let seconds: Int64 = message[FieldNumber.Time.seconds]
            let nanoseconds: Int32 = message[FieldNumber.Time.nanos]
            let fraction: TimeText.Fraction = form == .microTime ? .microseconds : .omitted
            let text = TimeText.encode(seconds: seconds, nanoseconds: nanoseconds, fraction: fraction)
            self.writer.string(text)
        case .intOrString:
            let value = IntStr.IntOrString(underlying: message)
            if value.type == 1 { self.writer.string(value.strVal) } else { self.writer.raw(String(value.intVal)) }
        case .unstructured: self.unstructured(Unstructured.Object(underlying: message))
        case .unstructuredList:
            let list = Unstructured.ObjectList(underlying: message)
            self.writer.raw(#"{"apiVersion":"# as StaticString)
            self.writer.string(list.apiVersion)
            self.writer.raw(#","items":["# as StaticString)
            for (index, item) in list.items.enumerated() {
                if index > 0 { self.writer.raw("," as StaticString) }
                self.unstructured(item)
            }
            self.writer.raw(#"],"kind":"# as StaticString)
            self.writer.string(list.kind)
            self.writer.raw(#","metadata":"# as StaticString)
            self.writer.raw(Self.listMetadata(list.metadata))
            self.writer.raw("}" as StaticString)
        }
    }

    /// Encodes the metadata of a list of custom resources, which includes `continue` even on the last page.
    package static func listMetadata(_ metadata: MetaV1.ListMeta) -> [UInt8] {
        var members = Message(metadata.underlying.schema).jsonValue.object ?? [:]
        members["continue"] = ""
        for member in metadata.underlying.jsonValue.object ?? [:] { members[member.key] = member.value }
        return JSONValue.object(members).encodedByName
    }

    /// Writes a custom resource with its members sorted by name, as Go writes maps.
    private mutating func unstructured(_ object: Unstructured.Object) {
        var members = object.memberTexts
        members["apiVersion"] = .string(object.apiVersion)
        members["kind"] = .string(object.kind)
        members["metadata"] = .message(object.metadata.underlying)
        self.isSorted = true
        defer { self.isSorted = false }
        for (index, (name, value)) in members.sorted(by: { $0.key < $1.key }).enumerated() {
            self.writer.raw(index == 0 ? "{" : "," as StaticString)
            self.writer.string(name)
            self.writer.raw(":" as StaticString)
            if case .bytes(let text) = value { self.writer.raw(text) } else { self.field(value) }
        }
        self.writer.raw("}" as StaticString)
    }

    private mutating func either(_ value: Value?) {
        guard let value else { return self.null() }
        self.field(value)
    }

    private mutating func null() {
        self.writer.raw("null" as StaticString)
    }
}

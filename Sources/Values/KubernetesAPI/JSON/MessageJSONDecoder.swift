/// Decodes JSON into messages as Go decodes it into Kubernetes' types: names are case-sensitive, null means absent, and
/// unknown fields are skipped and recorded.
package struct MessageJSONDecoder {
    /// The paths of names that the schema does not have: `spec.template.spec.containers[0].foo`.
    package private(set) var unknownFields: [String] = []
    private var path: [Step] = []

    private enum Step {
        case field(String)
        case key(String)
        case index(Int)
    }

    private var pathText: String {
        self.path.enumerated().map { place, step in
            switch step {
            case .field(let name), .key(let name): place == 0 ? name : "." + name
            case .index(let index): "[\(index)]"
            }
        }.joined()
    }

    /// The current path with field names only, as Go's error messages show it.
    private var names: [String] { self.path.compactMap { if case .field(let name) = $0 { name } else { nil } } }

    package init() {}

    /// - Throws: `JSONError` in the words of Go's decoder.
    package mutating func decode(_ value: JSONValue, as schema: MessageSchema) throws(JSONError) -> Message {
        try self.message(value, schema, owner: schema)
    }

    private mutating func message(
        _ value: JSONValue,
        _ schema: MessageSchema,
        owner: MessageSchema
    ) throws(JSONError) -> Message {
        if let form = JSONForm(schema) { return try self.form(form, value: value, schema: schema, owner: owner) }
        guard case .object(let object) = value else {
            throw self.mismatch(value, type: Self.goName(schema), owner: owner)
        }
        var message = Message(schema)
        message.reserveCapacity(object.count)
        for member in object {
            let isTypeMeta = schema.isKind && (member.key == "kind" || member.key == "apiVersion")
            if isTypeMeta, self.path.isEmpty { continue }
            self.path.append(.field(member.key))
            if isTypeMeta {
                // A nested object may carry `apiVersion` and `kind`, but its field already determines its type.
                guard member.value.isNull || member.value.string != nil else {
                    throw self.mismatch(member.value, type: "string", owner: schema)
                }
            } else if try !self.member(member.value, member.key, into: &message) {
                self.unknownFields.append(self.pathText)
            }
            self.path.removeLast()
        }
        return message
    }

    /// Sets the field of a JSON name, also in inline messages; false when there is none.
    private mutating func member(
        _ value: JSONValue,
        _ name: String,
        into message: inout Message
    ) throws(JSONError) -> Bool {
        if let field = message.schema.field(json: name) {
            guard !value.isNull else { return true }
            guard let decoded = try self.field(value, field, owner: message.schema) else { return true }
            message[field.number] = decoded
            return true
        }
        for field in message.schema.fields where field.isInline {
            guard let schema = field.message else { continue }
            var inner = Message(schema)
            if case .message(let present) = message[field.number] { inner = present }
            guard try self.member(value, name, into: &inner) else { continue }
            if !inner.isEmpty { message[field.number] = .message(inner) }
            return true
        }
        return false
    }

    private mutating func field(
        _ value: JSONValue,
        _ field: FieldSchema,
        owner: MessageSchema
    ) throws(JSONError) -> Value? {
        let kind = field.kind
        switch field.label {
        case .singular:
            let decoded = try self.scalar(value, of: field, kind: kind, owner: owner)
            return Message.isDropped(decoded, field: field, kind: kind) ? nil : decoded
        case .repeated:
            guard case .array(let elements) = value else {
                throw self.mismatch(value, type: "[]" + Self.goName(kind), owner: owner)
            }
            var values: [Value] = []
            values.reserveCapacity(elements.count)
            for (index, element) in elements.enumerated() {
                self.path.append(.index(index))
                values.append(
                    element.isNull ? kind.zero : try self.scalar(element, of: field, kind: kind, owner: owner)
                )
                self.path.removeLast()
            }
            return values.isEmpty ? nil : .list(values)
        case .map:
            guard case .object(let object) = value else {
                throw self.mismatch(value, type: "map[string]" + Self.goName(kind), owner: owner)
            }
            var values: TextMap<Value> = [:]
            for member in object {
                self.path.append(.key(member.key))
                guard !Self.hasNUL(member.key) else { throw self.misplacedNUL }
                values[member.key] =
                    member.value.isNull
                    ? kind.zero : try self.scalar(member.value, of: field, kind: kind, owner: owner)
                self.path.removeLast()
            }
            return values.isEmpty ? nil : .map(values)
        }
    }

    private mutating func scalar(
        _ value: JSONValue,
        of field: FieldSchema,
        kind: FieldSchema.Kind,
        owner: MessageSchema
    ) throws(JSONError) -> Value {
        switch (kind, value) {
        case (.message(let schema), _): return .message(try self.message(value, schema, owner: owner))
        case (.bool, .bool(let bool)): return .bool(bool)
        case (.string, .string(let text)):
            guard !Self.hasNUL(text) || field.allowsNUL else { throw self.misplacedNUL }
            return .string(text)
        case (.bytes, .string(let text)):
            let (bytes, offset) = Base64.decode(text)
            guard let bytes else {
                throw JSONError(code: .type, message: "illegal base64 data at input byte \(offset)")
            }
            return .bytes(bytes)
        case (.int64, .integer(let integer)): return .int(integer)
        case (.int32, .integer(let integer)), (.enumeration, .integer(let integer)):
            guard Int32(exactly: integer) != nil else { throw self.mismatch(value, type: "int32", owner: owner) }
            return .int(integer)
        case (.uint64, .integer(let integer)) where integer >= 0: return .uint(UInt64(integer))
        case (.uint32, .integer(let integer)) where integer >= 0 && integer <= UInt32.max: return .uint(UInt64(integer))
        case (.double, .integer(let integer)), (.float, .integer(let integer)): return .double(Double(integer))
        case (.double, .double(let double)), (.float, .double(let double)): return .double(double)
        default: throw self.mismatch(value, type: Self.goName(kind), owner: owner)
        }
    }

    private static func hasNUL(_ text: String) -> Bool {
        var text = text
        return text.withUTF8 { $0.contains(0) }
    }

    private var misplacedNUL: JSONError {
        JSONError(code: .type, message: "\(self.pathText): a string must not contain the character NUL")
    }

    // MARK: Messages with a form of their own

    private mutating func form(
        _ form: JSONForm,
        value: JSONValue,
        schema: MessageSchema,
        owner: MessageSchema
    ) throws(JSONError) -> Message {
        var message = Message(schema)
        switch form {
        case .strings:
            guard let field = schema.field(number: FieldNumber.Verbs.items) else { break }
            message[field.number] = try self.field(value, field, owner: owner)
        case .emptyObject, .notInJSON:
            guard case .object = value else { throw self.mismatch(value, type: Self.goName(schema), owner: owner) }
        case .rawValue: message[JSONForm.rawField(of: schema)] = .bytes(value.encoded)
        case .rawObject:
            guard case .object = value else { throw self.mismatch(value, type: Self.goName(schema), owner: owner) }
            message[JSONForm.rawField(of: schema)] = .bytes(value.encoded)
        case .objectOrArray, .objectOrStrings:
            typealias Field = FieldNumber.JSONSchemaPropsOrArray
            let number = if case .array = value { Field.jSONSchemas } else { Field.schema }
            guard let field = schema.field(number: number) else { break }
            message[number] = try self.field(value, field, owner: owner) ?? .list([])
        case .objectOrBool:
            typealias Field = FieldNumber.JSONSchemaPropsOrBool
            if case .bool(let allows) = value {
                if allows { message[Field.allows] = .bool(true) }
            } else if let field = schema.field(number: Field.schema) {
                message[Field.allows] = .bool(true)
                message[Field.schema] = try self.field(value, field, owner: owner)
            }
        case .quantity: message[FieldNumber.Quantity.string] = .string(try self.quantity(value, owner))
        case .duration:
            guard let text = value.string else { throw self.mismatch(value, type: "string", owner: owner) }
            guard let nanoseconds = DurationText.decode(text) else {
                throw JSONError(code: .type, message: "time: invalid duration \(JSONValue.string(text).text)")
            }
            if nanoseconds != 0 { message[FieldNumber.Duration.duration] = .int(nanoseconds) }
        case .time, .microTime: try self.time(value, form, into: &message)
        case .intOrString:
            switch value {
            case .integer(let integer):
                guard Int32(exactly: integer) != nil else { throw self.mismatch(value, type: "int32", owner: owner) }
                message[FieldNumber.IntOrString.type] = nil
                message[FieldNumber.IntOrString.intVal] = integer == 0 ? nil : .int(integer)
            case .string(let text):
                message[FieldNumber.IntOrString.type] = .int(1)
                if !text.isEmpty { message[FieldNumber.IntOrString.strVal] = .string(text) }
            default: throw self.mismatch(value, type: "int32", owner: owner)
            }
        case .unstructured: try self.unstructured(value, into: &message)
        case .unstructuredList:
            // Lists are written, never read.
            throw self.mismatch(value, type: Self.goName(schema), owner: owner)
        }
        return message
    }

    private mutating func unstructured(_ value: JSONValue, into message: inout Message) throws(JSONError) {
        guard case .object(let object) = value else {
            throw self.mismatch(value, type: "map[string]interface {}", owner: message.schema)
        }
        var members: TextMap<Value> = [:]
        for member in object {
            switch member.key {
            case "apiVersion", "kind":
                guard let text = member.value.string else {
                    throw self.mismatch(member.value, type: "string", owner: message.schema)
                }
                message[member.key == "kind" ? FieldNumber.Object.kind : FieldNumber.Object.apiVersion] = .string(text)
            case "metadata":
                guard !member.value.isNull else { continue }
                self.path.append(.field("metadata"))
                let metadata = try self.message(member.value, MetaV1.ObjectMeta.schema, owner: message.schema)
                message[FieldNumber.Object.metadata] = .message(metadata)
                self.path.removeLast()
            default: members[member.key] = .bytes(member.value.encodedByName)
            }
        }
        if !members.isEmpty { message[FieldNumber.Object.members] = .map(members) }
    }

    private func quantity(_ value: JSONValue, _ owner: MessageSchema) throws(JSONError) -> String {
        let text =
            switch value {
            case .string(let string): string
            case .integer(let integer): String(integer)
            case .double: value.text
            default: throw self.mismatch(value, type: "string", owner: owner)
            }
        do {
            return try Quantity(text).description
        } catch {
            throw JSONError(code: .type, message: error.description)
        }
    }

    private func time(_ value: JSONValue, _ form: JSONForm, into message: inout Message) throws(JSONError) {
        guard let text = value.string else {
            throw JSONError(
                code: .type,
                message: "json: cannot unmarshal \(value.kindName) into Go value of type string"
            )
        }
        guard !text.isEmpty else { return }
        func unparsable(_ part: String, as element: String) -> JSONError {
            let layout = form == .time ? "2006-01-02T15:04:05Z07:00" : "2006-01-02T15:04:05.000000Z07:00"
            let whole = JSONValue.string(text).text
            let part = JSONValue.string(part).text
            return JSONError(
                code: .type,
                message: "parsing time \(whole) as \"\(layout)\": cannot parse \(part) as \"\(element)\""
            )
        }
        guard let time = TimeText.decode(text) else { throw unparsable(text, as: "2006") }
        if form == .microTime {
            // A MicroTime has exactly six decimals.
            let rest = text.dropFirst("2006-01-02T15:04:05".count)
            let decimals = rest.first == "." ? rest.dropFirst().prefix(while: \.isNumber).count : 0
            if decimals < 6 { throw unparsable(String(rest), as: ".000000") }
            if decimals > 6 { throw unparsable(String(rest.dropFirst(".000000".count)), as: "Z07:00") }
        }
        // A time is present even at the epoch, so its seconds are kept when zero.
        message[FieldNumber.Time.seconds] = .int(time.seconds)
        if form == .microTime, time.nanoseconds / 1000 != 0 {
            message[FieldNumber.Time.nanos] = .int(Int64(time.nanoseconds / 1000 * 1000))
        }
    }

    // MARK: Words of Go's decoder

    private func mismatch(_ value: JSONValue, type: String, owner: MessageSchema) -> JSONError {
        var found = value.kindName
        if value.kindName == "number", type != "string", type.contains("int") { found += " " + value.text }
        let place =
            self.names.isEmpty ? "value" : "struct field \(owner.shortName).\(self.names.joined(separator: "."))"
        return JSONError(code: .type, message: "json: cannot unmarshal \(found) into Go \(place) of type \(type)")
    }

    private static func goName(_ kind: FieldSchema.Kind) -> String {
        switch kind {
        case .bool: "bool"
        case .int32, .enumeration: "int32"
        case .int64: "int64"
        case .uint32: "uint32"
        case .uint64: "uint64"
        case .double, .float: "float64"
        case .string: "string"
        case .bytes: "[]uint8"
        case .message(let schema): Self.goName(schema)
        }
    }

    /// "v1.PodSpec": the last part of the package, then the type.
    private static func goName(_ schema: MessageSchema) -> String {
        schema.name.split(separator: ".").suffix(2).joined(separator: ".")
    }
}

internal import Documents

/// Writes an OpenAPI 2 document in the protobuf form that Kubernetes' clients read (`openapi.v2.Document`).
///
/// Only what clients look at is written: the kinds' definitions, and of operations their kind and their parameters.
enum GnosticDocument {
    private typealias Field = GnosticField

    /// Passes the document to `write`, in pieces.
    static func encode(_ whole: OpenAPIDocument, to write: ([UInt8]) -> Void) {
        let document = whole.outline
        var bytes: [UInt8] = []
        bytes.appendText(Field.Document.swagger, document["swagger"]?.string)
        var info: [UInt8] = []
        info.appendText(Field.Info.title, document["info"]?["title"]?.string)
        info.appendText(Field.Info.version, document["info"]?["version"]?.string)
        bytes.appendField(Field.Document.info, info)
        var paths: [UInt8] = []
        for path in document["paths"]?.object ?? [:] {
            paths.appendField(Field.Paths.path, Self.named(path.key, Self.pathItem(path.value)))
        }
        bytes.appendField(Field.Document.paths, paths)
        write(bytes)
        // A reader merges all occurrences of a message field, so the total length of the definitions is not needed.
        for definition in document["definitions"]?.object ?? [:] {
            var definitions: [UInt8] = []
            definitions.appendField(
                Field.Wrapper.content,
                Self.named(definition.key, Self.schema(whole.value(of: definition)))
            )
            var piece: [UInt8] = []
            piece.appendField(Field.Document.definitions, definitions)
            write(piece)
        }
    }

    private static func named(_ name: String, _ value: [UInt8]) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.appendText(Field.Named.name, name)
        bytes.appendField(Field.Named.value, value)
        return bytes
    }

    private static func schema(_ value: JSONValue) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.appendText(Field.Schema.reference, value["$ref"]?.string)
        bytes.appendText(Field.Schema.format, value["format"]?.string)
        bytes.appendText(Field.Schema.description, value["description"]?.string)
        if let standard = value["default"] { bytes.appendField(Field.Schema.default, Self.any(standard)) }
        for name in value["required"]?.array ?? [] { bytes.appendText(Field.Schema.required, name.string) }
        for option in value["enum"]?.array ?? [] { bytes.appendField(Field.Schema.enum, Self.any(option)) }
        if let additional = value["additionalProperties"] {
            var item: [UInt8] = []
            item.appendField(Field.Wrapper.content, Self.schema(additional))
            bytes.appendField(Field.Schema.additionalProperties, item)
        }
        if let type = value["type"]?.string {
            var item: [UInt8] = []
            item.appendText(Field.Wrapper.content, type)
            bytes.appendField(Field.Schema.type, item)
        }
        if let items = value["items"] {
            var item: [UInt8] = []
            item.appendField(Field.Wrapper.content, Self.schema(items))
            bytes.appendField(Field.Schema.items, item)
        }
        if let properties = value["properties"]?.object {
            var list: [UInt8] = []
            for property in properties {
                list.appendField(Field.Wrapper.content, Self.named(property.key, Self.schema(property.value)))
            }
            bytes.appendField(Field.Schema.properties, list)
        }
        Self.appendExtensions(of: value, to: &bytes, Field.Schema.vendorExtension)
        return bytes
    }

    private static func pathItem(_ value: JSONValue) -> [UInt8] {
        var bytes: [UInt8] = []
        let methods: KeyValuePairs = [
            "get": Field.PathItem.get, "put": Field.PathItem.put, "post": Field.PathItem.post,
            "delete": Field.PathItem.delete, "patch": Field.PathItem.patch,
        ]
        for (method, number) in methods {
            if let operation = value[method] { bytes.appendField(number, Self.operation(operation)) }
        }
        for parameter in value["parameters"]?.array ?? [] {
            bytes.appendField(Field.PathItem.parameters, Self.parameter(parameter))
        }
        return bytes
    }

    private static func operation(_ value: JSONValue) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.appendText(Field.Operation.operationID, value["operationId"]?.string)
        for type in value["consumes"]?.array ?? [] { bytes.appendText(Field.Operation.consumes, type.string) }
        for parameter in value["parameters"]?.array ?? [] {
            bytes.appendField(Field.Operation.parameters, Self.parameter(parameter))
        }
        bytes.appendField(Field.Operation.responses, [])
        Self.appendExtensions(of: value, to: &bytes, Field.Operation.vendorExtension)
        return bytes
    }

    private static func parameter(_ value: JSONValue) -> [UInt8] {
        let place = value["in"]?.string ?? ""
        var content: [UInt8] = []
        var parameter: [UInt8] = []
        if place == "body" {
            content.appendText(Field.BodyParameter.name, value["name"]?.string)
            content.appendText(Field.BodyParameter.place, place)
            content.appendFlag(Field.BodyParameter.required, true)
            parameter.appendField(Field.Parameter.body, content)
        } else {
            content.appendFlag(Field.ParameterSchema.required, value["required"]?.bool ?? false)
            content.appendText(Field.ParameterSchema.place, place)
            content.appendText(Field.ParameterSchema.name, value["name"]?.string)
            let typeField = place == "path" ? Field.ParameterSchema.pathType : Field.ParameterSchema.queryType
            content.appendText(typeField, value["type"]?.string)
            var simple: [UInt8] = []
            simple.appendField(place == "path" ? Field.NonBodyParameter.path : Field.NonBodyParameter.query, content)
            parameter.appendField(Field.Parameter.nonBody, simple)
        }
        var item: [UInt8] = []
        item.appendField(Field.Wrapper.content, parameter)
        return item
    }

    private static func appendExtensions(of value: JSONValue, to bytes: inout [UInt8], _ number: Int) {
        for member in value.object ?? [:] where member.key.hasPrefix("x-") {
            bytes.appendField(number, Self.named(member.key, Self.any(member.value)))
        }
    }

    /// Encodes an arbitrary value as YAML text, of which JSON is a subset.
    private static func any(_ value: JSONValue) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.appendField(Field.AnyValue.yaml, value.encoded)
        return bytes
    }
}

extension [UInt8] {
    fileprivate mutating func appendText(_ number: Int, _ text: String?) {
        if let text, !text.isEmpty { self.appendField(number, Array(text.utf8)) }
    }

    fileprivate mutating func appendFlag(_ number: Int, _ flag: Bool) {
        guard flag else { return }
        self.appendVarint(UInt64(number) << 3)
        self.append(1)
    }
}

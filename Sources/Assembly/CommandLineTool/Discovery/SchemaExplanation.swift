internal import ClientSession
internal import Documents
internal import KubernetesClient

/// The text that `explain` prints for a kind or a field. Pure.
struct SchemaExplanation {
    private static let depthMax = 64

    /// The schemas of an OpenAPI v3 document, by name.
    let schemas: JSONValue
    let isRecursive: Bool
    /// The number of levels of fields that a recursive explanation lists.
    let levels: Int

    func text(of resource: ServedResource, fields: [String]) throws -> String {
        let kind: JSONValue = [
            "group": .string(resource.group), "version": .string(resource.version), "kind": .string(resource.kind),
        ]
        guard
            var schema = self.schemas.members("").first(where: {
                $0.value.list("x-kubernetes-group-version-kind").contains(kind)
            })?.value
        else {
            throw CommandError("the server publishes no schema for \(resource.kind)")
        }
        for name in fields {
            guard let next = self.layers(schema).compactMap({ $0["properties"]?[name] }).first else {
                throw CommandError("field \"\(fields.last ?? name)\" does not exist")
            }
            schema = next
        }
        var text = ""
        if let name = fields.last {
            let values = Self.values(schema).map { "\n    " + $0 }.joined()
            text = "FIELD: \(name) <\(self.type(of: schema))>\n\(values.isEmpty ? "" : "ENUM:" + values)\n\n"
        }
        let description = self.layers(schema).compactMap { $0.text("description").nonEmpty }.map { $0 + "\n" }.joined()
        text += "DESCRIPTION:\n" + Self.paragraph(description.nonEmpty ?? "<empty>")
        let list = self.fields(of: schema, level: 1, enclosing: [])
        return text + (list.isEmpty ? "" : "FIELDS:\n" + list)
    }

    /// Returns a schema and those that it wraps: what it refers to, and the elements of a list or a map.
    private func layers(_ schema: JSONValue) -> [JSONValue] {
        let chain = sequence(first: schema) { outer -> JSONValue? in
            let inner = [
                outer.list("allOf").first, outer["items"], outer["additionalProperties"],
                self.schemas[Self.reference(outer) ?? ""],
            ]
            return inner.compactMap(\.self).first { $0.object != nil }
        }
        return Array(chain.prefix(Self.depthMax))
    }

    private static func reference(_ schema: JSONValue) -> String? { schema.text("$ref").parts("/").last }

    private func type(of schema: JSONValue) -> String {
        var prefix = ""
        var name = "Object"
        for layer in self.layers(schema) {
            if let reference = Self.reference(layer) {
                let type = self.schemas[reference]?.text("type").nonEmpty ?? "object"
                return prefix + (type == "object" ? reference.parts(".").last ?? "" : type)
            }
            prefix += layer.has("items") ? "[]" : layer["additionalProperties"]?.object != nil ? "map[string]" : ""
            name = ["", "object"].contains(layer.text("type")) ? "Object" : layer.text("type")
        }
        return prefix + name
    }

    /// - Parameter enclosing: the names of the schemas that are being listed, at which a recursive type ends.
    private func fields(of schema: JSONValue, level: Int, enclosing: [String]) -> String {
        let layers = self.layers(schema)
        let names = layers.compactMap(Self.reference)
        guard level <= self.levels, !names.contains(where: enclosing.contains) else { return "" }
        let indent = String(repeating: "  ", count: level)
        return layers.flatMap { layer in
            layer.members("properties").map { field in
                var text = "\(indent)\(field.key)\t<\(self.type(of: field.value))>"
                text += layer.texts("required").contains(field.key) ? " -required-\n" : "\n"
                let values = Self.values(field.value)
                if !values.isEmpty {
                    text +=
                        "\(indent)enum: \(values.prefix(4).joined(separator: ", "))"
                        + "\(values.count > 4 ? ", ...." : "")\n"
                }
                guard !self.isRecursive else {
                    return text + self.fields(of: field.value, level: level + 1, enclosing: enclosing + names)
                }
                return text + Self.paragraph(field.value.text("description").nonEmpty ?? "<no description>") + "\n"
            }
        }.joined()
    }

    private static func values(_ schema: JSONValue) -> [String] {
        schema.list("enum").map { $0.plainText.nonEmpty ?? "\"\"" }
    }

    /// Indents a text, and breaks its lines at 80 columns.
    private static func paragraph(_ text: String) -> String {
        let width = 76
        var lines: [String] = []
        for source in text.split(separator: "\n", omittingEmptySubsequences: false) {
            var scanner = TemplateScanner(String(source))
            var line = ""
            while !scanner.isAtEnd {
                let gap = scanner.take(while: TemplateScanner.isSpace)
                let word = scanner.take { !TemplateScanner.isSpace($0) }
                let breaks = !line.isEmpty && !word.isEmpty && line.count + gap.count + word.count > width
                if breaks { lines.append(line) }
                line = breaks ? word : line + gap + word
            }
            lines.append(line)
        }
        return lines.map { "    \($0)\n" }.joined()
    }
}

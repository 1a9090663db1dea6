/// Writes the typed Swift views of one file: a struct a message, each a `Message` with named properties.
struct ViewEmitter {
    /// A computed property, in Swift's syntax.
    private struct Property {
        var name: String
        var type: String
        var description: String?
        /// The value that an absent field reads as.
        var unset: String
        var getter: String
        var setter: String
    }

    var model: SchemaModel
    var surface: PublicSurface
    var file: FileModel

    func emit() -> String {
        var out = "// Made by protoc-gen-martlet from \(self.file.path). Do not edit.\n"
        let openEnums = self.model.openEnums.filter { $0.namespace == self.file.swiftNamespace }
        let isPublic = self.file.messages.contains { self.surface.protocols[$0.fullName] != nil }
        out += "\n/// The types of `\(self.file.package)`.\n"
        out +=
            "\(Self.access(isPublic: isPublic, isInlined: !openEnums.isEmpty)) enum \(self.file.swiftNamespace) {}\n\n"
        out += "extension \(self.file.swiftNamespace) {\n"
        for enumeration in self.file.enums { out += self.view(enumeration, "    ") + "\n" }
        for enumeration in openEnums { out += self.view(enumeration, isPublic: isPublic, "    ") + "\n" }
        for message in self.file.messages { out += self.view(message, "    ") + "\n" }
        for service in self.file.services { out += self.view(service, "    ") + "\n" }
        return out + "}\n"
    }

    private func view(_ enumeration: EnumModel, _ indent: String) -> String {
        let name = swiftTypeName(enumeration.name)
        var out = documentation([enumeration.description, enumeration.fullName], indent)
        out += "\(indent)package struct \(name): ProtobufEnum {\n"
        out += "\(indent)    package var rawValue: Int32\n"
        out += "\(indent)    package init(rawValue: Int32) { self.rawValue = rawValue }\n"
        for (label, number, description) in enumeration.cases {
            out += documentation([description], indent + "    ")
            out += "\(indent)    package static let \(escaped(camel(label))) = \(name)(rawValue: \(number))\n"
        }
        return out + "\(indent)}\n"
    }

    /// Everything is inlinable, so that a comparison in another module compiles to one with a string literal.
    private func view(_ enumeration: OpenEnumModel, isPublic: Bool, _ indent: String) -> String {
        let fields = enumeration.fields.map { "`\($0)`" }.joined(separator: ", ")
        let stored = Self.access(isPublic: isPublic, isInlined: true)
        let inlined = Self.access(isPublic: isPublic)
        var out = documentation(["The values of \(fields)."], indent)
        out += "\(indent)\(stored) struct \(enumeration.name): OpenEnum {\n"
        out += "\(indent)    \(stored) let rawValue: String\n"
        out += "\(indent)    @inlinable \(inlined) init(rawValue: String) { self.rawValue = rawValue }\n"
        for value in enumeration.values where !value.isEmpty {
            let name = escaped(valueName(value))
            out += "\(indent)    /// The value `\(value)`.\n"
            out += "\(indent)    @inlinable \(inlined) static var \(name): Self { Self(rawValue: \"\(value)\") }\n"
        }
        return out + "\(indent)}\n"
    }

    private static func access(isPublic: Bool, isInlined: Bool = false) -> String {
        isPublic ? "public" : isInlined ? "@usableFromInline package" : "package"
    }

    private func view(_ message: MessageModel, _ indent: String) -> String {
        let inner = indent + "    "
        let protocols = self.surface.protocols[message.fullName]
        let access = Self.access(isPublic: protocols != nil)
        var out = documentation([message.description, message.fullName], indent)
        out +=
            "\(indent)\(access) struct \(swiftTypeName(message.name)): \(protocols ?? "TypedMessage"), FieldValue {\n"
        let index = "\(self.file.isKubernetes ? "table" : "rpc")Index: \(self.model.indices[message.fullName] ?? 0)"
        out += "\(inner)\(access) static var schema: MessageSchema { MessageSchema(\(index)) }\n"
        out += "\(inner)\(access) var underlying: Message\n"
        if self.model.swiftNames[message.fullName] == "MetaV1.ObjectMeta" {
            out += "\(inner)var origin = ObjectOrigin()\n"
        }
        out += "\(inner)\(access) init(underlying: Message) { self.underlying = underlying }\n"
        var properties = message.fields.map(self.property)
        if protocols != nil {
            out += self.initializer(self.members(of: message), inner)
            properties += message.fields.flatMap(self.inlineMembers)
        }
        for property in properties {
            out += documentation([property.description], inner)
            out += """
                \(inner)\(access) var \(property.name): \(property.type) {
                \(inner)    get { \(property.getter) }
                \(inner)    set { \(property.setter) }
                \(inner)}

                """
        }
        if !self.file.isKubernetes { out += message.fields.map { self.presence(of: $0, inner) }.joined() }
        for enumeration in message.enums { out += "\n" + self.view(enumeration, inner) }
        for nested in message.nested where !nested.isMapEntry { out += "\n" + self.view(nested, inner) }
        return out + "\(indent)}\n"
    }

    /// `hasAuth` for a message field `auth`, whose property reads as an empty message when the field is absent.
    private func presence(of field: FieldModel, _ indent: String) -> String {
        let isOptional = field.pointer || field.oneof != nil
        guard self.model.byName[field.typeName] != nil, !field.isRepeated, !isOptional else { return "" }
        let name = propertyName(field)
        let capitalized = name.prefix(1).uppercased() + name.dropFirst()
        return "\(indent)package var has\(capitalized): Bool { self.underlying.has(\(field.number)) }\n"
    }

    /// The properties that a manifest shows, in its order.
    private func members(of message: MessageModel) -> [Property] {
        message.jsonOrder.map { message.fields[$0] }.flatMap {
            $0.inline && !$0.typeName.isEmpty ? self.inlineMembers($0) : [self.property($0)]
        }
    }

    /// Shortcuts to the fields of an inline message: `volume.secret` for `volume.volumeSource.secret`.
    private func inlineMembers(_ field: FieldModel) -> [Property] {
        guard field.inline, let message = self.model.byName[field.typeName] else { return [] }
        return self.members(of: message).map { member in
            var member = member
            member.getter = "self.\(escaped(propertyName(field))).\(member.name)"
            member.setter = member.getter + " = newValue"
            return member
        }
    }

    /// The memberwise initializer. It is disfavored so that a call without arguments sets no field at all.
    private func initializer(_ members: [Property], _ indent: String) -> String {
        guard !members.isEmpty else { return "" }
        return """
            \(indent)/// Creates a value from its fields. Those that are left out stay unset.
            \(indent)@_disfavoredOverload public init(
            \(members.map { "\(indent)    \($0.name): \($0.type) = \($0.unset)" }.joined(separator: ",\n"))
            \(indent)) {
            \(indent)    self.init(underlying: Message(Self.schema))
            \(members.map { "\(indent)    self.\($0.name) = \($0.name)" }.joined(separator: "\n"))
            \(indent)}

            """
    }

    private func property(_ field: FieldModel) -> Property {
        let openEnum = self.model.openEnums.first { $0.isType(of: field) }?.swiftName
        var type = openEnum ?? self.swiftType(field.type, field.typeName)
        var access = "\(field.number)"
        if let entry = self.model.mapEntries[field.typeName] {
            type = "[String: \(self.swiftType(entry.fields[1].type, entry.fields[1].typeName))]"
            access = "map: " + access
        } else if field.isRepeated {
            type = "[\(type)]"
            access = "list: " + access
        } else if field.pointer || field.oneof != nil {
            type += "?"
            access = "optional: " + access
        }
        var read = "self.underlying[\(access)]"
        var written = "newValue"
        // An open enum is accessed as a string, for which the subscripts are specialized.
        if let openEnum, field.isRepeated || type.hasSuffix("?") {
            read += ".map(\(openEnum).init(rawValue:))"
            written += field.isRepeated ? ".map { $0.rawValue }" : "?.rawValue"
        } else if let openEnum {
            read = "\(openEnum)(rawValue: \(read))"
            written = "newValue.rawValue"
        }
        return Property(
            name: escaped(propertyName(field)),
            type: type,
            description: field.description,
            unset: openEnum == type ? ".unset" : Self.unsetValue(of: type),
            getter: read,
            setter: "self.underlying[\(access)] = \(written)"
        )
    }

    private static func unsetValue(of type: String) -> String {
        if type.hasSuffix("?") { return "nil" }
        if type.hasPrefix("[") { return type.contains(":") ? "[:]" : "[]" }
        return ["String": "\"\"", "Bool": "false"][type] ?? (type.contains(".") ? ".init()" : "0")
    }

    private func view(_ service: ServiceModel, _ indent: String) -> String {
        let base = service.name.hasSuffix("Service") ? service.name : service.name + "Service"
        let name = base == "HealthService" ? "Health" : base
        var out = documentation([service.description, "The methods of \(service.fullName)."], indent)
        out += "\(indent)package enum \(name) {\n"
        for method in service.methods {
            let request = self.model.swiftNames[method.request] ?? method.request
            let response = self.model.swiftNames[method.response] ?? method.response
            let label = escaped(lowerFirst(method.name))
            out += documentation([method.description], indent + "    ")
            out += """
                \(indent)    package static let \(label) = RPCMethod<\(request), \(response)>(
                \(indent)        service: "\(service.fullName)", name: "\(method.name)",
                \(indent)        clientStreaming: \(method.clientStreaming), serverStreaming: \(method.serverStreaming))

                """
        }
        return out + "\(indent)}\n"
    }

    private func swiftType(_ type: Int32, _ typeName: String) -> String {
        switch type {
        case 1, 2: "Double"
        case 3, 16, 18: "Int64"
        case 4, 6: "UInt64"
        case 5, 15, 17: "Int32"
        case 7, 13: "UInt32"
        case 8: "Bool"
        case 9: "String"
        case 12: "[UInt8]"
        default: self.model.swiftNames[typeName] ?? typeName
        }
    }
}

/// A doc comment of the paragraphs that exist, wrapped at 120 columns.
private func documentation(_ paragraphs: [String?], _ indent: String) -> String {
    let start = indent + "///"
    return paragraphs.compactMap { $0 }.map { paragraph in
        var out = ""
        var line = start
        for word in paragraph.split(separator: " ") {
            if line != start, line.count + 1 + word.count > 120 {
                out = out + line + "\n"
                line = start
            }
            line += " " + word
        }
        return out + line + "\n"
    }.joined(separator: start + "\n")
}

/// A fixed value's Swift name: "NoSchedule" → "noSchedule", "kubernetes.io/basic-auth" → "basicAuth".
private func valueName(_ value: String) -> String {
    if let name = OpenEnumNames.values[value] { return name }
    let words = value.split(separator: "/").suffix(1).joined().split { !$0.isLetter && !$0.isNumber }
    return camel(words.joined(separator: "_"))
}

/// A field's Swift name: its JSON name where that is an identifier, else its protobuf name in camel case.
func propertyName(_ field: FieldModel) -> String {
    if let json = field.json, json.allSatisfy({ $0.isLetter || $0.isNumber }) { return lowerFirst(json) }
    return field.name.contains("_") ? camel(field.name) : lowerFirst(field.name)
}

private func lowerFirst(_ name: String) -> String {
    let capitals = name.prefix { $0.isUppercase }
    if capitals.count <= 1 || capitals.count == name.count {
        return capitals.lowercased() + name.dropFirst(capitals.count)
    }
    // "TTYOptions" → "ttyOptions"
    return capitals.dropLast().lowercased() + name.dropFirst(capitals.count - 1)
}

/// SNAKE_CASE and snake_case → camelCase.
private func camel(_ name: String) -> String {
    let words = name.split(separator: "_").map { word in
        word.contains(where: \.isLowercase) ? String(word) : word.lowercased()
    }
    return words.enumerated().map { $0 == 0 ? lowerFirst($1) : $1.prefix(1).uppercased() + $1.dropFirst() }.joined()
}

private let keywords: Set<String> = [
    "as", "break", "case", "catch", "class", "continue", "default", "defer", "deinit", "do", "else", "enum",
    "extension", "false", "for", "func", "guard", "if", "import", "in", "init", "inout", "internal", "is", "let", "nil",
    "operator", "package", "private", "protocol", "public", "repeat", "rethrows", "return", "self", "static", "struct",
    "subscript", "super", "switch", "throw", "throws", "true", "try", "typealias", "var", "where", "while",
]

func escaped(_ name: String) -> String {
    keywords.contains(name) ? "`\(name)`" : name
}

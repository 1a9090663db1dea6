internal import CEL
internal import Documents
internal import KubernetesAPI

/// A CEL validation rule of a schema: an expression that must be true for the value.
struct SchemaRule: Sendable {
    /// The value's schema as expressions see it.
    struct Scope {
        var schema: StructuralSchema
        var isResource: Bool
    }

    let text: String
    let message: String
    let reason: FieldError.Code
    /// The path of the field that errors refer to, relative to the value.
    let fieldPath: String
    /// True for a transition rule, which uses `oldSelf`. Without an old value it is skipped, unless `isOldOptional`.
    let isTransition: Bool
    let isOldOptional: Bool
    /// The rule's program. A stored rule may have stopped compiling, and must not be skipped in silence then.
    let program: Result<CELProgram, CELCompileError>
    let messageProgram: CELProgram?
    /// True if the rule or its message may use `oldSelf`.
    var needsOld: Bool { self.isTransition || self.messageProgram != nil }

    /// Compiles a rule; nil if it has no expression.
    init?(_ json: JSONValue, _ scope: Scope) {
        guard let text = json["rule"]?.string, !text.isEmpty else { return nil }
        let program = Result { () throws(CELCompileError) in try Self.compile(text, json: json, scope: scope) }
        self.text = text.trimmed
        self.message = json["message"]?.string?.trimmed ?? ""
        self.reason = Self.reasons[json["reason"]?.string ?? ""] ?? .invalid
        self.fieldPath = Self.path(json["fieldPath"]?.string ?? "", in: scope.schema) ?? ""
        self.isOldOptional = json["optionalOldSelf"]?.bool ?? false
        self.isTransition = (try? program.get())?.uses("oldSelf") ?? false
        self.program = program
        self.messageProgram = json["messageExpression"]?.string.flatMap {
            try? Self.compile($0, json: json, scope: scope)
        }
    }

    static let reasons: [String: FieldError.Code] = [
        "": .invalid, "FieldValueInvalid": .invalid, "FieldValueRequired": .required,
        "FieldValueForbidden": .forbidden, "FieldValueDuplicate": .duplicate,
    ]

    /// Returns a `fieldPath` as errors show it, such as `.labels[app]`; nil unless it names a field of the schema.
    static func path(_ text: String, in schema: StructuralSchema) -> String? {
        var rest = Array(text.utf8)[...]
        var schema = schema
        var path = ""
        while let mark = rest.popFirst() {
            var name: [UInt8] = []
            if mark == UInt8(ascii: ".") {
                name = Array(rest.prefix { !".[]".utf8.contains($0) })
                rest.removeFirst(name.count)
            } else {
                guard mark == UInt8(ascii: "["), rest.popFirst() == UInt8(ascii: "'") else { return nil }
                while let byte = rest.popFirst(), byte != UInt8(ascii: "'") {
                    guard byte == UInt8(ascii: "\\") else {
                        name.append(byte)
                        continue
                    }
                    let escapes = zip("abfnrtv'\\".utf8, "\u{7}\u{8}\u{C}\n\r\t\u{B}'\\".utf8)
                    guard let letter = rest.popFirst(), let pair = escapes.first(where: { $0.0 == letter }) else {
                        return nil
                    }
                    name.append(pair.1)
                }
                guard rest.popFirst() == UInt8(ascii: "]") else { return nil }
            }
            let key = String(decoding: name, as: UTF8.self)
            guard !key.isEmpty, let inner = schema.member(key) else { return nil }
            path += schema.properties[key] == nil ? "[\(key)]" : ".\(key)"
            schema = inner
        }
        return path
    }

    /// The CEL environment for a rule's expressions.
    static func environment(_ json: JSONValue, _ scope: Scope) -> CELEnvironment {
        let type = RuleTypes.type(scope.schema, named: "selfType", isResource: scope.isResource) ?? .dyn
        let isOptional = json["optionalOldSelf"]?.bool ?? false
        let variables: [String: CELType] = ["self": type, "oldSelf": isOptional ? .optional(type) : type]
        return CELEnvironment.kubernetes.adding(variables)
    }

    /// - Throws: `CELCompileError`.
    static func compile(_ text: String, json: JSONValue, scope: Scope) throws(CELCompileError) -> CELProgram {
        try CELProgram(text, environment: Self.environment(json, scope))
    }
}

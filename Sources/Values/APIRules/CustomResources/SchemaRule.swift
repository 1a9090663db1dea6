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
    let program: CELProgram
    let messageProgram: CELProgram?

    /// Compiles a rule; nil if it is invalid, which the validation of the CRD reports.
    init?(_ json: JSONValue, _ scope: Scope) {
        guard let text = json["rule"]?.string, let program = try? Self.compile(text, json: json, scope: scope) else {
            return nil
        }
        self.text = text
        self.message = json["message"]?.string ?? ""
        self.reason = Self.reasons[json["reason"]?.string ?? ""] ?? .invalid
        self.fieldPath = json["fieldPath"]?.string ?? ""
        self.isOldOptional = json["optionalOldSelf"]?.bool ?? false
        self.isTransition = Self.names("oldSelf", in: text)
        self.program = program
        self.messageProgram = json["messageExpression"]?.string.flatMap {
            try? Self.compile($0, json: json, scope: scope)
        }
    }

    static let reasons: [String: FieldError.Code] = [
        "": .invalid, "FieldValueInvalid": .invalid, "FieldValueRequired": .required,
        "FieldValueForbidden": .forbidden, "FieldValueDuplicate": .duplicate,
    ]

    /// True if an expression references a variable; parts of longer identifiers do not count.
    static func names(_ variable: String, in text: String) -> Bool {
        text.split { !($0.isLetter || $0.isNumber || $0 == "_") }.contains { $0 == variable }
    }

    /// The CEL environment for a rule's expressions.
    static func environment(_ json: JSONValue, _ scope: Scope) -> CELEnvironment {
        let type = CELType(scope.schema, isResource: scope.isResource)
        let isOptional = json["optionalOldSelf"]?.bool ?? false
        let variables: [String: CELType] = ["self": type, "oldSelf": isOptional ? .optional(type) : type]
        return CELEnvironment.kubernetes.adding(variables)
    }

    /// - Throws: `CELCompileError`.
    static func compile(_ text: String, json: JSONValue, scope: Scope) throws(CELCompileError) -> CELProgram {
        try CELProgram(text, environment: Self.environment(json, scope))
    }
}

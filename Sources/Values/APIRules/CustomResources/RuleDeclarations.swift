internal import CEL
internal import Documents
internal import KubernetesAPI

/// Validation of a schema's `x-kubernetes-validations`.
enum RuleDeclarations {
    /// - Parameter list: the outermost list around the value whose elements cannot be paired with their old values.
    static func errors(_ json: JSONValue, _ path: FieldPath, isRoot: Bool, within list: FieldPath?) -> [FieldError] {
        guard let rules = json["x-kubernetes-validations"]?.array, !rules.isEmpty else { return [] }
        let schema = StructuralSchema(json.withoutRules)
        let scope = SchemaRule.Scope(schema: schema, isResource: isRoot || schema.isEmbedded)
        let place = path.child("x-kubernetes-validations")
        let errors = rules.enumerated().flatMap { Self.fieldErrors($1, at: place.index($0), schema: schema) }
        guard errors.isEmpty else { return errors }
        return rules.enumerated().flatMap { Self.expressionErrors($1, at: place.index($0), scope: scope, within: list) }
    }

    /// Validates what needs no compilation.
    private static func fieldErrors(_ json: JSONValue, at path: FieldPath, schema: StructuralSchema) -> [FieldError] {
        func text(_ name: String) -> String { json[name]?.string ?? "" }
        func isBlank(_ name: String) -> Bool { !text(name).isEmpty && text(name).trimmed.isEmpty }
        func hasBreak(_ text: String) -> Bool { text.unicodeScalars.contains { $0 == "\n" || $0 == "\r" } }
        var errors: [FieldError] = []
        func refuse(_ name: String, _ detail: String) {
            errors.append(.invalid(path.child(name), text(name), detail))
        }
        let rule = text("rule").trimmed
        if rule.isEmpty {
            errors.append(.required(path.child("rule"), "rule is not specified"))
        } else if isBlank("message") {
            refuse("message", "must be non-empty if specified")
        } else if hasBreak(text("message").trimmed) {
            refuse("message", "must not contain line breaks")
        } else if hasBreak(rule), text("message").isEmpty {
            errors.append(.required(path.child("message"), "message must be specified if rule contains line breaks"))
        }
        if isBlank("messageExpression") {
            let detail = "messageExpression must be non-empty if specified"
            errors.append(.required(path.child("messageExpression"), detail))
        }
        if let reason = json["reason"]?.string, SchemaRule.reasons[reason] == nil {
            let supported = ["FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"]
            errors.append(.notSupported(path.child("reason"), reason, supported))
        }
        if isBlank("fieldPath") { refuse("fieldPath", "must be non-empty if specified") }
        if hasBreak(text("fieldPath")) { refuse("fieldPath", "must not contain line breaks") }
        if SchemaRule.path(text("fieldPath"), in: schema) == nil { refuse("fieldPath", "must be a valid path") }
        return errors
    }

    private static func expressionErrors(
        _ json: JSONValue,
        at path: FieldPath,
        scope: SchemaRule.Scope,
        within list: FieldPath?
    ) -> [FieldError] {
        var errors: [FieldError] = []
        func compile(_ name: String, to type: CELType, subject: String, prefix: String = "") -> CELProgram? {
            guard let text = json[name]?.string, !text.isEmpty else { return nil }
            do throws(CELCompileError) {
                let program = try SchemaRule.compile(text, json: json, scope: scope)
                if program.type == type { return program }
                errors.append(.invalid(path.child(name), text, "\(subject) must evaluate to a \(type)"))
            } catch {
                errors.append(.invalid(path.child(name), text, prefix + error.report))
            }
            return nil
        }
        let rule = compile("rule", to: .bool, subject: "cel expression")
        if rule != nil {
            _ = compile("messageExpression", to: .string, subject: "messageExpression", prefix: "messageExpression ")
        }
        if let rule, rule.uses("oldSelf") {
            guard let list else { return errors }
            let detail = "oldSelf cannot be used on the uncorrelatable portion of the schema within \(list)"
            errors.append(.invalid(path.child("rule"), rule.text, detail))
        } else if let isOptional = json["optionalOldSelf"]?.bool {
            let detail = "may not be set if oldSelf is not used in rule"
            errors.append(.invalid(path.child("optionalOldSelf"), .bool(isOptional), detail))
        }
        return errors
    }
}

internal import CEL
internal import Documents
internal import KubernetesAPI

/// Validation of a schema's `x-kubernetes-validations`.
enum RuleDeclarations {
    static func errors(_ json: JSONValue, _ path: FieldPath, isRoot: Bool) -> [FieldError] {
        guard let rules = json["x-kubernetes-validations"]?.array, !rules.isEmpty else { return [] }
        let schema = StructuralSchema(json.withoutRules)
        let scope = SchemaRule.Scope(schema: schema, isResource: isRoot || schema.isEmbedded)
        let place = path.child("x-kubernetes-validations")
        return rules.enumerated().flatMap { index, rule in
            Self.errors(in: rule, at: place.index(index), scope: scope)
        }
    }

    private static func errors(in json: JSONValue, at path: FieldPath, scope: SchemaRule.Scope) -> [FieldError] {
        var errors: [FieldError] = []
        let text = json["rule"]?.string ?? ""
        if text.allSatisfy(\.isWhitespace) {
            errors.append(.required(path.child("rule"), "rule is not specified"))
        } else {
            errors += Self.compile(text, wanted: .bool, json: json, at: path.child("rule"), scope: scope)
        }
        if let message = json["message"]?.string, !message.isEmpty {
            if message.allSatisfy(\.isWhitespace) {
                let detail = "message must be non-empty if specified"
                errors.append(.invalid(path.child("message"), message, detail))
            } else if message.contains("\n") {
                errors.append(.invalid(path.child("message"), message, "message must not contain line breaks"))
            }
        } else if text.contains("\n"), json["messageExpression"] == nil {
            errors.append(.required(path.child("message"), "message must be specified if rule contains line breaks"))
        }
        if let expression = json["messageExpression"]?.string {
            errors += Self.compile(
                expression,
                wanted: .string,
                json: json,
                at: path.child("messageExpression"),
                scope: scope
            )
        }
        if let reason = json["reason"]?.string, SchemaRule.reasons[reason] == nil {
            let supported = ["FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"]
            errors.append(.notSupported(path.child("reason"), reason, supported))
        }
        if json["optionalOldSelf"]?.bool == true, !SchemaRule.names("oldSelf", in: text) {
            let detail = "may not be set if oldSelf is not used in rule"
            errors.append(.invalid(path.child("optionalOldSelf"), .bool(true), detail))
        }
        return errors
    }

    private static func compile(
        _ text: String,
        wanted: CELType,
        json: JSONValue,
        at path: FieldPath,
        scope: SchemaRule.Scope
    ) -> [FieldError] {
        do throws(CELCompileError) {
            let program = try SchemaRule.compile(text, json: json, scope: scope)
            guard program.type != wanted else { return [] }
            let noun = wanted == .bool ? "bool" : "string"
            return [.invalid(path, text, "cel expression must evaluate to a \(noun)")]
        } catch {
            return [.invalid(path, text, "compilation failed: \(error)")]
        }
    }
}

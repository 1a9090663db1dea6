internal import CEL
internal import Core
internal import Documents
internal import KubernetesAPI

/// Evaluates a custom resource's CEL validation rules, within the cost budget for one object.
struct RuleChecker {
    /// The longest result of a `messageExpression` that is shown (`MaxEvaluatedMessageExpressionSizeBytes`).
    private static let messageBytesMax = 5 * 1_024

    private(set) var errors: [FieldError] = []
    private var costLeft = CELProgram.objectCostLimit
    /// True once a cost limit was exceeded, after which no rule is evaluated.
    private var isStopped = false

    /// Evaluates the CEL validation rules on a whole object.
    /// - Parameter old: the object before the change; nil where it is new.
    static func errors(_ object: JSONValue, _ schema: StructuralSchema, from old: JSONValue?) -> [FieldError] {
        guard schema.hasRules else { return [] }
        var checker = Self()
        checker.check(object, schema: schema, at: SchemaPlace(), old: old)
        return checker.errors
    }

    /// Evaluates the rules on a default, both as a value that stays and as a new one. All defaults of a schema share
    /// one budget, so they must be given to the same checker.
    mutating func errors(ofDefault value: JSONValue, _ schema: StructuralSchema) -> [FieldError] {
        self.errors = []
        for old in [Optional.some(value), .none] where self.errors.isEmpty {
            self.check(value, schema: schema, at: SchemaPlace(), old: old)
        }
        return self.errors
    }

    /// - Parameter isUnchanged: true inside a value that equals its old one, even if `old` is not known.
    private mutating func check(
        _ value: JSONValue,
        schema: StructuralSchema,
        at place: SchemaPlace,
        old: JSONValue?,
        isUnchanged: Bool = false
    ) {
        guard schema.hasRules, !value.isNull, !self.isStopped else { return }
        let old = old == .null ? nil : old
        let isUnchanged = isUnchanged || old == value
        if !schema.programs.isEmpty { self.apply(schema, value: value, old: old, isUnchanged: isUnchanged, at: place) }
        switch value {
        case .null, .bool, .integer, .double, .string: break
        case .array(let elements):
            guard let items = schema.items, items.hasRules else { return }
            let olds = ListElements.olds(of: elements, from: old, schema)
            for (index, element) in elements.enumerated() {
                self.check(element, schema: items, at: place.index(index), old: olds[index], isUnchanged: isUnchanged)
            }
        case .object(let object):
            let isMap = schema.additional != nil && schema.properties.isEmpty
            for member in object.membersByName {
                guard let inner = schema.member(member.key), inner.hasRules else { continue }
                let innerPlace = isMap ? place.key(member.key) : place.child(member.key)
                self.check(member.value, schema: inner, at: innerPlace, old: old?[member.key], isUnchanged: isUnchanged)
            }
        }
    }

    private mutating func apply(
        _ schema: StructuralSchema,
        value: JSONValue,
        old: JSONValue?,
        isUnchanged: Bool,
        at place: SchemaPlace
    ) {
        guard !isUnchanged || schema.programs.contains(where: { $0.isTransition }) else { return }
        let old: JSONValue? = schema.programs.contains { $0.needsOld } ? old : .none
        let current = RuleValues.value(value, schema)
        let before = old.map { RuleValues.value(ListElements.aligned($0, with: value, schema), schema) }
        for rule in schema.programs where !self.isStopped {
            // A transition rule needs an old value to compare with.
            if rule.isTransition, before == nil, !rule.isOldOptional { continue }
            // Ratcheting: an unchanged value is accepted, because the rule may be newer than the value.
            if !rule.isTransition, isUnchanged { continue }
            var variables = ["self": current]
            variables["oldSelf"] = rule.isOldOptional ? .optional(before) : before
            let text: String
            switch rule.program.map({ self.evaluate($0, variables) }) {
            case .success(.success(.bool(true))): continue
            case .success(.success):
                let shown = ["object", "array"].contains(schema.type) ? nil : BadValue(value)
                self.refuse(rule, value: shown, variables: variables, at: place)
                continue
            case .success(.failure(let error)): text = self.text(of: error, in: rule)
            case .failure(let error): text = "rule compile error: \(error.report)"
            }
            self.errors.append(.invalid(place.path, .string(schema.type), text))
        }
    }

    private mutating func evaluate(
        _ program: CELProgram,
        _ variables: [String: CELValue]
    ) -> Result<CELValue, CELEvaluationError> {
        let outcome = program.evaluate(variables, costLimit: min(self.costLeft, CELProgram.callCostLimit))
        self.costLeft -= min(outcome.cost, self.costLeft)
        self.isStopped = outcome.result == .failure(.costLimitExceeded)
        return outcome.result
    }

    private func text(of error: CELEvaluationError, in rule: SchemaRule) -> String {
        let name = rule.message.isEmpty ? rule.text : rule.message
        return switch error {
        case .costLimitExceeded where self.costLeft == 0:
            "validation failed due to running out of cost budget, no further validation rules will be run"
        case .costLimitExceeded:
            "'\(error)': no further validation rules will be run due to call cost exceeds limit for rule: \(name)"
        case .noSuchOverload:
            "'\(error)': call arguments did not match a supported operator, function or macro signature for rule: "
                + name
        default: "\(error) evaluating rule: \(name)"
        }
    }

    private mutating func refuse(
        _ rule: SchemaRule,
        value: BadValue?,
        variables: [String: CELValue],
        at place: SchemaPlace
    ) {
        var text = rule.message.isEmpty ? "failed rule: \(rule.text)" : rule.message
        if let program = rule.messageProgram, case .success(.string(let made)) = self.evaluate(program, variables) {
            let message = made.trimmed
            if (1...Self.messageBytesMax).contains(message.utf8.count), !message.contains("\n") { text = message }
        }
        let path = place.appending(rule.fieldPath)
        switch rule.reason {
        case .required: self.errors.append(.required(path, text))
        case .forbidden: self.errors.append(.forbidden(path, text))
        case .duplicate: self.errors.append(FieldError(.duplicate, path, value, ""))
        default: self.errors.append(FieldError(.invalid, path, value, text))
        }
    }
}

extension RuleChecker {
    /// Converts the values of custom resources to CEL values, according to their schemas.
    private enum RuleValues {
        static func value(_ json: JSONValue, _ schema: StructuralSchema?) -> CELValue {
            switch json {
            case .null: return .null
            case .bool(let bool): return .bool(bool)
            case .integer(let integer):
                return schema?.type == "number" ? .double(Double(integer)) : .int(integer)
            case .double(let double):
                guard schema?.type == "integer", let integer = Int64(exactly: double) else { return .double(double) }
                return .int(integer)
            case .string(let text): return Self.text(text, schema)
            case .array(let elements): return .list(elements.map { Self.value($0, schema?.items) })
            case .object(let object):
                var entries: [(String, CELValue)] = []
                entries.reserveCapacity(object.count)
                for member in object.membersByName {
                    guard let property = schema?.property(member.key) else {
                        entries.append((member.key, Self.value(member.value, schema?.member(member.key))))
                        continue
                    }
                    // A null property is absent. One whose name cannot be escaped still counts in comparisons.
                    guard !member.value.isNull else { continue }
                    let value = Self.value(member.value, property.schema)
                    for name in property.spellings { entries.append((name, value)) }
                }
                return .map(CELMap(entries))
            }
        }

        private static func text(_ text: String, _ schema: StructuralSchema?) -> CELValue {
            guard let format = schema?.rules.format, schema?.type == "string" else { return .string(text) }
            switch format {
            case "date-time": return CELTimestamp(text).map { .timestamp($0) } ?? .string(text)
            case "date": return CELTimestamp(text + "T00:00:00Z").map { .timestamp($0) } ?? .string(text)
            case "duration": return CELDuration(text).map { .duration($0) } ?? .string(text)
            case "byte": return Base64.decode(text).bytes.map { .bytes($0) } ?? .string(text)
            default: return .string(text)
            }
        }
    }
}

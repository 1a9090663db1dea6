internal import CEL
internal import KubernetesAPI
internal import Wire

/// Validation of the `matchConditions` of a webhook or an admission policy.
enum MatchConditionRules {
    private static let conditionsMax = 64

    static func errors(
        _ conditions: [AdmissionRegistrationV1.MatchCondition],
        hasParams: Bool,
        _ path: FieldPath
    ) -> [FieldError] {
        var errors: [FieldError] = []
        if conditions.count > Self.conditionsMax {
            errors.append(.tooMany(path, count: conditions.count, max: Self.conditionsMax))
        }
        let compiler = AdmissionCompiler(params: hasParams ? .dyn : nil)
        var names: TextSet = []
        for (index, condition) in conditions.enumerated() {
            let place = path.index(index)
            let expression = condition.expression.trimmed
            if expression.isEmpty {
                errors.append(.required(place.child("expression")))
            } else {
                do throws(AdmissionCompiler.CompileError) {
                    _ = try compiler.condition(expression)
                } catch {
                    errors.append(.invalid(place.child("expression"), expression, error.text))
                }
            }
            if condition.name.isEmpty {
                errors.append(.required(place.child("name")))
            } else {
                errors += Check.name(condition.name, at: place.child("name"), rule: NameRules.qualifiedName)
                if !names.insert(condition.name).inserted {
                    errors.append(.duplicate(place.child("name"), .string(condition.name)))
                }
            }
        }
        return errors
    }
}

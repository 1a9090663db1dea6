internal import KubernetesAPI
internal import Wire

/// Validation of a Job's `podFailurePolicy`.
enum PodFailurePolicyRules {
    private static let rulesMax = 20
    private static let exitCodesMax = 255
    private static let patternsMax = 20
    private static let actions: [BatchV1.PodFailurePolicyAction] = [.count, .failIndex, .failJob, .ignore]

    static func errors(_ spec: BatchV1.JobSpec, _ path: FieldPath) -> [FieldError] {
        guard let policy = spec.podFailurePolicy else { return [] }
        let place = path.child("rules")
        var errors = Check.count(policy.rules, max: Self.rulesMax, place)
        let names = TextSet((spec.template.spec.containers + spec.template.spec.initContainers).map(\.name))
        for (index, rule) in policy.rules.enumerated() {
            errors += Self.errors(in: rule, spec: spec, containers: names, at: place.index(index))
        }
        return errors
    }

    private static func errors(
        in rule: BatchV1.PodFailurePolicyRule,
        spec: BatchV1.JobSpec,
        containers: TextSet,
        at path: FieldPath
    ) -> [FieldError] {
        var errors = Self.wordErrors(in: rule.action, words: Self.actions, at: path.child("action"))
        if rule.action == .failIndex, spec.backoffLimitPerIndex == nil {
            let detail = "requires the backoffLimitPerIndex to be set"
            errors.append(.invalid(path.child("action"), rule.action, detail))
        }
        if let codes = rule.onExitCodes {
            errors += Self.errors(codes, containers: containers, path.child("onExitCodes"))
        }
        errors += Self.errors(rule.onPodConditions, path.child("onPodConditions"))
        switch (rule.onExitCodes != nil, !rule.onPodConditions.isEmpty) {
        case (true, true):
            errors.append(.invalid(path, "specifying both OnExitCodes and OnPodConditions is not supported"))
        case (false, false):
            errors.append(.invalid(path, "specifying one of OnExitCodes and OnPodConditions is required"))
        default: break
        }
        return errors
    }

    private static func errors(
        _ codes: BatchV1.PodFailurePolicyOnExitCodesRequirement,
        containers: TextSet,
        _ path: FieldPath
    ) -> [FieldError] {
        var errors = Self.wordErrors(in: codes.operator, words: [.in, .notIn], at: path.child("operator"))
        if let name = codes.containerName, !containers.contains(name) {
            let detail = "must be one of the container or initContainer names in the pod template"
            errors.append(.invalid(path.child("containerName"), name, detail))
        }
        let place = path.child("values")
        let shown = BadValue.list(codes.values)
        if codes.values.isEmpty { errors.append(.invalid(place, shown, "at least one value is required")) }
        errors += Check.count(codes.values, max: Self.exitCodesMax, place)
        var seen: Set<Int32> = []
        for (index, code) in codes.values.enumerated() {
            if code == 0, codes.operator == .in {
                errors.append(.invalid(place.index(index), .integer(code), "must not be 0 for the In operator"))
            }
            if !seen.insert(code).inserted { errors.append(.duplicate(place.index(index), .integer(code))) }
        }
        if codes.values != codes.values.sorted() { errors.append(.invalid(place, shown, "must be ordered")) }
        return errors
    }

    private static func errors(
        _ patterns: [BatchV1.PodFailurePolicyOnPodConditionsPattern],
        _ path: FieldPath
    ) -> [FieldError] {
        Check.count(patterns, max: Self.patternsMax, path)
            + patterns.enumerated().flatMap { index, pattern in
                let place = path.index(index)
                return Check.name(pattern.type.rawValue, at: place.child("type"), rule: NameRules.qualifiedName)
                    + Self.wordErrors(
                        in: pattern.status,
                        words: [.false, .true, .unknown],
                        at: place.child("status")
                    )
            }
    }

    private static func wordErrors<Word: OpenEnum>(in word: Word, words: [Word], at path: FieldPath) -> [FieldError] {
        guard word.isEmpty else { return Check.oneOf(word, supported: words, at: path) }
        return [.required(path, "valid values: [\(words.map { GoSyntax.quoted($0.rawValue) }.joined(separator: " "))]")]
    }
}

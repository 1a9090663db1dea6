internal import KubernetesAPI
internal import Wire

/// Validation of `successPolicy`, by which an Indexed Job succeeds before all of its pods do.
enum SuccessPolicyRules {
    private static let rulesMax = 20
    private static let indexBytesMax = 64 * 1024

    static func errors(_ spec: BatchV1.JobSpec, _ path: FieldPath) -> [FieldError] {
        guard let policy = spec.successPolicy else { return [] }
        guard spec.completionMode == .indexed else {
            return [.invalid(path, .structure(policy), "requires indexed completion mode")]
        }
        let place = path.child("rules")
        var errors: [FieldError] = []
        if policy.rules.isEmpty {
            let detail = "at least one rules must be specified when the successPolicy is specified"
            errors.append(.required(place, detail))
        }
        errors += Check.count(policy.rules, max: Self.rulesMax, place)
        // Without completions the job is refused anyway.
        guard let completions = spec.completions else { return errors }
        return errors
            + policy.rules.enumerated().flatMap { Self.errors($1, completions: completions, place.index($0)) }
    }

    private static func errors(
        _ rule: BatchV1.SuccessPolicyRule,
        completions: Int32,
        _ path: FieldPath
    ) -> [FieldError] {
        var errors: [FieldError] = []
        if rule.succeededCount == nil, rule.succeededIndexes == nil {
            errors.append(.required(path, "at least one of succeededCount or succeededIndexes must be specified"))
        }
        var indexCount: Int32?
        if let text = rule.succeededIndexes {
            let place = path.child("succeededIndexes")
            if text.utf8.count > Self.indexBytesMax { errors.append(.tooLong(place, max: Self.indexBytesMax)) }
            do {
                indexCount = try JobIndexes.count(in: text, completions: completions)
            } catch {
                indexCount = 0
                errors.append(.invalid(place, text, "error parsing succeededIndexes: \(error.message)"))
            }
        }
        guard let count = rule.succeededCount else { return errors }
        let place = path.child("succeededCount")
        errors += Check.nonNegative(count, place)
        for (limit, what) in [
            (completions, "specified completions"), (indexCount, "indexes in the specified succeededIndexes field"),
        ] {
            guard let limit, count > limit else { continue }
            let detail = "must be less than or equal to \(limit) (the number of \(what))"
            errors.append(.invalid(place, .integer(count), detail))
        }
        return errors
    }
}

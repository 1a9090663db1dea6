internal import KubernetesAPI
internal import Wire

/// Validation of node selector terms, for pods and for volumes.
enum NodeSelectorRules {
    static func errors(_ selector: CoreV1.NodeSelector, _ path: FieldPath) -> [FieldError] {
        let place = path.child("nodeSelectorTerms")
        guard !selector.nodeSelectorTerms.isEmpty else {
            return [.required(place, "must have at least one node selector term")]
        }
        return selector.nodeSelectorTerms.enumerated().flatMap { index, term in
            Self.errors(term, place.index(index))
                + Self.invalidValues(in: term, place.index(index)).map { .invalid($0.path, $0.value, $0.detail) }
        }
    }

    /// The values that no label can have. They are errors in a required term, and warnings in a preferred one.
    static func invalidValues(
        in term: CoreV1.NodeSelectorTerm,
        _ path: FieldPath
    ) -> [(path: FieldPath, value: String, detail: String)] {
        term.matchExpressions.enumerated().flatMap { index, requirement in
            let values = path.child("matchExpressions").index(index).child("values")
            return requirement.values.enumerated().flatMap { number, value in
                NameRules.labelValue(value).map { (path: values.index(number), value: value, detail: $0) }
            }
        }
    }

    static func errors(_ term: CoreV1.NodeSelectorTerm, _ path: FieldPath) -> [FieldError] {
        let labels = term.matchExpressions.enumerated().flatMap { index, requirement in
            Self.labelErrors(requirement, path.child("matchExpressions").index(index))
        }
        let fields = term.matchFields.enumerated().flatMap { index, requirement in
            Self.fieldErrors(requirement, path.child("matchFields").index(index))
        }
        return labels + fields
    }

    private static func labelErrors(_ requirement: CoreV1.NodeSelectorRequirement, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        let values = path.child("values")
        switch requirement.operator {
        case .in, .notIn:
            if requirement.values.isEmpty {
                errors.append(.required(values, "must be specified when `operator` is 'In' or 'NotIn'"))
            }
        case .exists, .doesNotExist:
            if !requirement.values.isEmpty {
                let detail = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
                errors.append(.forbidden(values, detail))
            }
        case .gt, .lt:
            if requirement.values.count != 1 {
                errors.append(.required(values, "must be specified single value when `operator` is 'Lt' or 'Gt'"))
            }
        default: errors.append(Self.operatorError(requirement, path))
        }
        return errors + Check.name(requirement.key, at: path.child("key"), rule: NameRules.qualifiedName)
    }

    /// The only field that nodes are selected by is their name.
    private static func fieldErrors(_ requirement: CoreV1.NodeSelectorRequirement, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        let values = path.child("values")
        switch requirement.operator {
        case .in, .notIn:
            if requirement.values.count != 1 {
                let detail = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
                errors.append(.required(values, detail))
            }
        default: errors.append(Self.operatorError(requirement, path))
        }
        guard requirement.key == "metadata.name" else {
            return errors + [.invalid(path.child("key"), requirement.key, "not a valid field selector key")]
        }
        return errors
            + requirement.values.enumerated().flatMap { index, name in
                Check.name(name, at: values.index(index), rule: NameRules.dnsSubdomain)
            }
    }

    private static func operatorError(_ requirement: CoreV1.NodeSelectorRequirement, _ path: FieldPath) -> FieldError {
        .invalid(path.child("operator"), requirement.operator, "not a valid selector operator")
    }
}

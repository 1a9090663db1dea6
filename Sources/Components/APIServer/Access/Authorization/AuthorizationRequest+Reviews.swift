internal import KubernetesAPI

/// Conversion of selectors to and from the form they have in a SubjectAccessReview.
extension AuthorizationRequest {
    /// The field selector for a review; nil if the request has none.
    var fieldSelector: AuthorizationV1.FieldSelectorAttributes? {
        guard !self.fields.isEmpty else { return nil }
        return AuthorizationV1.FieldSelectorAttributes {
            $0.requirements = self.fields.map { field in
                MetaV1.FieldSelectorRequirement {
                    $0.key = field.field
                    $0.operator = field.isEqual ? .in : .notIn
                    $0.values = [field.value]
                }
            }
        }
    }

    /// The label selector for a review; nil if the request has none.
    var labelSelector: AuthorizationV1.LabelSelectorAttributes? {
        let requirements = self.labels.compactMap { label in
            label.operator.reviewed.map { name in
                MetaV1.LabelSelectorRequirement {
                    $0.key = label.key
                    $0.operator = name
                    $0.values = label.values
                }
            }
        }
        guard !requirements.isEmpty else { return nil }
        return AuthorizationV1.LabelSelectorAttributes { $0.requirements = requirements }
    }

    /// Sets the request's field requirements from the field selector of a review.
    mutating func read(_ fields: AuthorizationV1.FieldSelectorAttributes?) {
        guard let fields else { return }
        self.fields = (try? FieldSelector.requirements(of: fields.rawSelector)) ?? []
        for asked in fields.requirements where [.in, .notIn].contains(asked.operator) && asked.values.count == 1 {
            let query = FieldSelector.query(asked.key, isEqual: asked.operator == .in, asked.values[0])
            // A key that itself parses as a selector is not a field name, and is dropped.
            self.fields += ((try? FieldSelector.requirements(of: query)) ?? []).filter { $0.field == asked.key }
        }
    }

    mutating func read(_ labels: AuthorizationV1.LabelSelectorAttributes?) {
        guard let labels else { return }
        self.labels = (try? LabelSelector(labels.rawSelector).requirements) ?? []
        for asked in labels.requirements {
            guard let match = LabelRequirement.Operator(reviewed: asked.operator),
                let requirement = try? LabelRequirement(key: asked.key, operator: match, values: asked.values)
            else { continue }
            self.labels.append(requirement)
        }
    }
}

extension LabelRequirement.Operator {
    /// The operator's name in a review; nil for the operators that only queries support.
    fileprivate var reviewed: MetaV1.SelectorOperator? {
        switch self {
        case .isIn, .equals, .doubleEquals: .in
        case .isNotIn, .notEquals: .notIn
        case .exists: .exists
        case .doesNotExist: .doesNotExist
        case .isGreater, .isLess: nil
        }
    }

    fileprivate init?(reviewed name: MetaV1.SelectorOperator) {
        switch name {
        case .in: self = .isIn
        case .notIn: self = .isNotIn
        case .exists: self = .exists
        case .doesNotExist: self = .doesNotExist
        default: return nil
        }
    }
}

internal import KubernetesAPI
internal import Wire

/// Validation of Roles and ClusterRoles.
enum RoleRules {
    static func register(_ table: inout ValidationRules.Registration) {
        table.always(RBACV1.Role.self) { role in Self.errors(role.rules, isNamespaced: true) }
        table.always(RBACV1.ClusterRole.self) { role in
            Self.errors(role.rules, isNamespaced: false) + Self.errors(role.aggregationRule)
        }
    }

    private static func errors(_ aggregation: RBACV1.AggregationRule?) -> [FieldError] {
        guard let selectors = aggregation?.clusterRoleSelectors else { return [] }
        let path: FieldPath = "aggregationRule.clusterRoleSelectors"
        guard !selectors.isEmpty else {
            return [.required(path, "at least one clusterRoleSelector required if aggregationRule is non-nil")]
        }
        return selectors.enumerated().flatMap { Check.selector($1, path.index($0)) }
    }

    private static func errors(_ rules: [RBACV1.PolicyRule], isNamespaced: Bool) -> [FieldError] {
        rules.enumerated().flatMap { index, rule in
            Self.errors(rule, isNamespaced: isNamespaced, FieldPath("rules").index(index))
        }
    }

    private static func errors(_ rule: RBACV1.PolicyRule, isNamespaced: Bool, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        if rule.verbs.isEmpty { errors += Check.missing(path.child("verbs")) }
        if !rule.nonResourceURLs.isEmpty {
            let value = BadValue.list(rule.nonResourceURLs)
            let place = path.child("nonResourceURLs")
            if isNamespaced {
                errors.append(.invalid(place, value, "namespaced rules cannot apply to non-resource URLs"))
            }
            if !rule.apiGroups.isEmpty || !rule.resources.isEmpty || !rule.resourceNames.isEmpty {
                let detail = "rules cannot apply to both regular resources and non-resource URLs"
                errors.append(.invalid(place, value, detail))
            }
            return errors
        }
        if rule.apiGroups.isEmpty {
            errors.append(.required(path.child("apiGroups"), "resource rules must supply at least one api group"))
        }
        if rule.resources.isEmpty {
            errors.append(.required(path.child("resources"), "resource rules must supply at least one resource"))
        }
        return errors
    }
}

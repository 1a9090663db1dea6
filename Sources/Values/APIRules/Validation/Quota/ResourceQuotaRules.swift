internal import KubernetesAPI

/// Validation of ResourceQuotas.
enum ResourceQuotaRules {
    private static let scopes: [CoreV1.ResourceQuotaScope] = [
        .terminating, .notTerminating, .bestEffort, .notBestEffort, .priorityClass, .crossNamespacePodAffinity,
        .volumeAttributesClass,
    ]
    private static let existing: [CoreV1.ResourceQuotaScope] = [
        .terminating, .notTerminating, .bestEffort, .notBestEffort, .crossNamespacePodAffinity,
    ]
    private static let existingOnly =
        "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, "
        + "ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(CoreV1.ResourceQuota.self) { Self.errors($0.spec, "spec") }
        table.onStatus(CoreV1.ResourceQuota.self) { quota, _ in
            Self.errors(quota.status.hard, "status.hard") + Self.errors(quota.status.used, "status.used")
        }
    }

    private static func errors(_ amounts: [String: Resource.Quantity], _ path: FieldPath) -> [FieldError] {
        amounts.sorted { $0.key < $1.key }.flatMap { name, quantity in
            QuotaNames.quotaErrors(name, path.key(name))
                + QuotaNames.errors(ofAmount: quantity.amount, of: name, path.key(name))
        }
    }

    private static func errors(_ spec: CoreV1.ResourceQuotaSpec, _ path: FieldPath) -> [FieldError] {
        var errors = Self.errors(spec.hard, path.child("hard"))
        let names = spec.hard.keys.sorted()
        let shown = BadValue.list(spec.scopes)
        var checked: Set<CoreV1.ResourceQuotaScope> = []
        for scope in spec.scopes where checked.insert(scope).inserted {
            let place = path.child("scopes")
            if !Self.scopes.contains(scope) { errors.append(.invalid(place, shown, "unsupported scope")) }
            errors += Self.misfits(scope, names).map { _ in
                .invalid(place, shown, "unsupported scope applied to resource")
            }
        }
        if Self.isContradictory(spec.scopes) {
            errors.append(.invalid(path.child("scopes"), shown, "conflicting scopes"))
        }
        guard let selector = spec.scopeSelector else { return errors }
        let place = path.child("scopeSelector").child("matchExpressions")
        checked = []
        for requirement in selector.matchExpressions {
            // The names are checked once for each scope, however often it is repeated.
            let isNew = checked.insert(requirement.scopeName).inserted
            errors += Self.errors(in: requirement, names: isNew ? names : [], at: place)
        }
        if Self.isContradictory(selector.matchExpressions.map(\.scopeName)) {
            errors.append(.invalid(place, shown, "conflicting scopes"))
        }
        return errors
    }

    private static func errors(
        in requirement: CoreV1.ScopedResourceSelectorRequirement,
        names: [String],
        at path: FieldPath
    ) -> [FieldError] {
        var errors: [FieldError] = []
        let scope = requirement.scopeName
        if !Self.scopes.contains(scope) {
            errors.append(.invalid(path.child("scopeName"), scope, "unsupported scope"))
        }
        errors += Self.misfits(scope, names).map { _ in
            .invalid(path, scope, "unsupported scope applied to resource")
        }
        if Self.existing.contains(scope), requirement.operator != .exists {
            errors.append(.invalid(path.child("operator"), requirement.operator, Self.existingOnly))
        }
        switch requirement.operator {
        case .in, .notIn:
            guard requirement.values.isEmpty else { break }
            let detail = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"
            errors.append(.required(path.child("values"), detail))
        case .exists, .doesNotExist:
            guard !requirement.values.isEmpty else { break }
            let detail = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"
            errors.append(.invalid(path.child("values"), .list(requirement.values), detail))
        default:
            errors.append(.invalid(path.child("operator"), requirement.operator, "not a valid selector operator"))
        }
        return errors
    }

    /// The resource names that a quota scope does not support.
    private static func misfits(_ scope: CoreV1.ResourceQuotaScope, _ names: [String]) -> [String] {
        guard Self.scopes.contains(scope) else { return [] }
        return names.filter { name in
            guard QuotaNames.isQuota(name) else { return false }
            if scope == .volumeAttributesClass { return name != "persistentvolumeclaims" && name != "requests.storage" }
            if name == "pods" { return false }
            if scope == .bestEffort { return true }
            return !["cpu", "memory", "limits.cpu", "limits.memory", "requests.cpu", "requests.memory"].contains(name)
        }
    }

    private static func isContradictory(_ scopes: [CoreV1.ResourceQuotaScope]) -> Bool {
        (scopes.contains(.bestEffort) && scopes.contains(.notBestEffort))
            || (scopes.contains(.terminating) && scopes.contains(.notTerminating))
    }
}

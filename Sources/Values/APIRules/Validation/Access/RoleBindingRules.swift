internal import KubernetesAPI
internal import Wire

/// Validation of RoleBindings and ClusterRoleBindings.
enum RoleBindingRules {
    private static let group = "rbac.authorization.k8s.io"

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(RBACV1.RoleBinding.self) { binding in
            Self.errors(binding.roleRef, kinds: ["Role", "ClusterRole"])
                + Self.errors(binding.subjects, isNamespaced: true)
        }
        table.always(RBACV1.ClusterRoleBinding.self) { binding in
            Self.errors(binding.roleRef, kinds: ["ClusterRole"]) + Self.errors(binding.subjects, isNamespaced: false)
        }
    }

    private static func errors(_ role: RBACV1.RoleRef, kinds: [String]) -> [FieldError] {
        let path: FieldPath = "roleRef"
        var errors: [FieldError] = []
        if role.apiGroup != Self.group {
            errors.append(.notSupported(path.child("apiGroup"), role.apiGroup, [Self.group]))
        }
        if !kinds.contains(role.kind) { errors.append(.notSupported(path.child("kind"), role.kind, kinds)) }
        if role.name.isEmpty { return errors + Check.missing(path.child("name")) }
        return errors + Check.name(role.name, at: path.child("name"), rule: NameRules.pathSegment)
    }

    /// - Parameter isNamespaced: true if the binding has a namespace, which is the default for its ServiceAccounts.
    private static func errors(_ subjects: [RBACV1.Subject], isNamespaced: Bool) -> [FieldError] {
        subjects.enumerated().flatMap { index, subject -> [FieldError] in
            let path = FieldPath("subjects").index(index)
            var errors = Check.required(subject.name, path.child("name")).declarative
            switch subject.kind {
            case "ServiceAccount":
                if !subject.name.isEmpty {
                    errors += Check.name(subject.name, at: path.child("name"), rule: NameRules.dnsSubdomain)
                }
                if !subject.apiGroup.isEmpty {
                    errors.append(.notSupported(path.child("apiGroup"), subject.apiGroup, [""]))
                }
                if !isNamespaced, subject.namespace.isEmpty { errors.append(.required(path.child("namespace"))) }
            case "User", "Group":
                if subject.apiGroup != Self.group {
                    errors.append(.notSupported(path.child("apiGroup"), subject.apiGroup, [Self.group]))
                }
            default:
                let kinds = ["ServiceAccount", "User", "Group"]
                errors.append(.notSupported(path.child("kind"), subject.kind, kinds))
            }
            return errors
        }
    }
}

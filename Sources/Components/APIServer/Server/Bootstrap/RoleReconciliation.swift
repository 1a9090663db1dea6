internal import KubernetesAPI

/// Decides what becomes of default roles and bindings that were changed by hand: what is missing is added, and what
/// was added stays. Pure.
enum RoleReconciliation {
    /// An object on which this annotation says `false` is left alone.
    private static let autoupdate = "rbac.authorization.kubernetes.io/autoupdate"

    /// True unless the `autoupdate` annotation opts the object out of reconciliation.
    static func follows(_ found: MetaV1.ObjectMeta) -> Bool {
        found.annotations[Self.autoupdate] != "false"
    }

    static func corrected(_ found: RBACV1.ClusterRole, by wanted: RBACV1.ClusterRole) -> RBACV1.ClusterRole {
        var role = found
        Self.complete(&role.metadata, by: wanted.metadata)
        Self.complete(&role.rules, by: wanted.rules)
        if let selectors = wanted.aggregationRule?.clusterRoleSelectors {
            var rule = role.aggregationRule ?? RBACV1.AggregationRule()
            rule.clusterRoleSelectors += selectors.filter { !rule.clusterRoleSelectors.contains($0) }
            role.aggregationRule = rule
        } else {
            // With an aggregation rule, the role would be given the rules of other roles.
            role.aggregationRule = nil
        }
        return role
    }

    static func corrected(_ found: RBACV1.Role, by wanted: RBACV1.Role) -> RBACV1.Role {
        var role = found
        Self.complete(&role.metadata, by: wanted.metadata)
        Self.complete(&role.rules, by: wanted.rules)
        return role
    }

    /// Returns the corrected binding; nil if its immutable `roleRef` differs, so that it has to be recreated.
    static func corrected(
        _ found: RBACV1.ClusterRoleBinding,
        by wanted: RBACV1.ClusterRoleBinding
    ) -> RBACV1.ClusterRoleBinding? {
        guard found.roleRef == wanted.roleRef else { return nil }
        var binding = found
        Self.complete(&binding.metadata, by: wanted.metadata)
        binding.subjects += wanted.subjects.filter { !found.subjects.contains($0) }
        return binding
    }

    /// Returns the corrected binding; nil if its immutable `roleRef` differs, so that it has to be recreated.
    static func corrected(_ found: RBACV1.RoleBinding, by wanted: RBACV1.RoleBinding) -> RBACV1.RoleBinding? {
        guard found.roleRef == wanted.roleRef else { return nil }
        var binding = found
        Self.complete(&binding.metadata, by: wanted.metadata)
        binding.subjects += wanted.subjects.filter { !found.subjects.contains($0) }
        return binding
    }

    private static func complete(_ found: inout MetaV1.ObjectMeta, by wanted: MetaV1.ObjectMeta) {
        found.labels.merge(wanted.labels) { own, _ in own }
        found.annotations.merge(wanted.annotations) { own, _ in own }
    }

    private static func complete(_ found: inout [RBACV1.PolicyRule], by wanted: [RBACV1.PolicyRule]) {
        // The rules are nearly always equal, and comparing them costs much less than splitting them.
        guard found != wanted else { return }
        found += RuleMatching.uncovered(wanted, by: found)
    }
}

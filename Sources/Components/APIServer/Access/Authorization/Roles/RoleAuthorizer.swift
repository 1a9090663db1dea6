internal import KubernetesAPI
internal import Synchronization

/// Role-based access control: what the roles that are bound to a user, or to one of its groups, allow.
final class RoleAuthorizer: Authorizer {
    let clusterRoles: ObjectMirror<RBACV1.ClusterRole>
    let roles: ObjectMirror<RBACV1.Role>
    let clusterRoleBindings: ObjectMirror<RBACV1.ClusterRoleBinding>
    let roleBindings: ObjectMirror<RBACV1.RoleBinding>
    private let index = Mutex(BindingIndex([], generation: 0))

    /// Nil when the kinds of RBAC are not served.
    init?(_ stored: StoredObjects, _ watchCaches: WatchCaches) {
        guard let clusterRoles = stored.of(RBACV1.ClusterRole.self), let roles = stored.of(RBACV1.Role.self),
            let clusterRoleBindings = stored.of(RBACV1.ClusterRoleBinding.self),
            let roleBindings = stored.of(RBACV1.RoleBinding.self)
        else { return nil }
        self.clusterRoles = ObjectMirror(clusterRoles, watchCaches)
        self.roles = ObjectMirror(roles, watchCaches)
        self.clusterRoleBindings = ObjectMirror(clusterRoleBindings, watchCaches)
        self.roleBindings = ObjectMirror(roleBindings, watchCaches)
    }

    /// Follows the roles and bindings until the task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.clusterRoles.run() }
            group.addTask { await self.roles.run() }
            group.addTask { await self.clusterRoleBindings.run() }
            group.addTask { await self.roleBindings.run() }
        }
    }

    /// A number that rises with every change to a role or binding.
    var generation: UInt64 {
        self.clusterRoles.generation + self.roles.generation + self.clusterRoleBindings.generation
            + self.roleBindings.generation
    }

    /// Returns once the roles and bindings that were there when `run()` began are known.
    func waitUntilFilled() async throws {
        try await self.clusterRoles.waitUntilFilled()
        try await self.roles.waitUntilFilled()
        try await self.clusterRoleBindings.waitUntilFilled()
        try await self.roleBindings.waitUntilFilled()
    }

    func decide(_ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        for binding in self.clusterBindings(of: request.user) where self.allows(binding.roleRef, in: "", request) {
            return .allowed(
                "RBAC: allowed by ClusterRoleBinding \"\(binding.metadata.name)\" of ClusterRole "
                    + "\"\(binding.roleRef.name)\" to "
                    + Self.describe(binding.subjects, namespace: "", user: request.user)
            )
        }
        guard request.isResourceRequest, !request.namespace.isEmpty else { return .noOpinion }
        let namespace = request.namespace
        for binding in self.roleBindings.all(in: namespace)
        where Self.binds(binding.subjects, namespace: namespace, user: request.user) {
            guard self.allows(binding.roleRef, in: namespace, request) else { continue }
            return .allowed(
                "RBAC: allowed by RoleBinding \"\(binding.metadata.name)/\(namespace)\" of \(binding.roleRef.kind) "
                    + "\"\(binding.roleRef.name)\" to "
                    + Self.describe(binding.subjects, namespace: namespace, user: request.user)
            )
        }
        return .noOpinion
    }

    private func clusterBindings(of user: User) -> [RBACV1.ClusterRoleBinding] {
        let index = self.index.withLock { index in
            // The generation is read before the bindings, so that a change between the two is not missed.
            let generation = self.clusterRoleBindings.generation
            if index.generation != generation {
                index = BindingIndex(self.clusterRoleBindings.all, generation: generation)
            }
            return index
        }
        return index.bindings(of: user)
    }

    private func allows(_ role: RBACV1.RoleRef, in namespace: String, _ request: AuthorizationRequest) -> Bool {
        self.rules(of: role, namespace).contains { RuleMatching.allows($0, request) }
    }

    func rules(of user: User, namespace: String) async throws -> AuthorizationV1.SubjectRulesReviewStatus {
        let rules = self.policyRules(of: user, namespace: namespace)
        return AuthorizationV1.SubjectRulesReviewStatus {
            for rule in rules {
                if rule.nonResourceURLs.isEmpty {
                    $0.resourceRules.append(
                        AuthorizationV1.ResourceRule {
                            $0.verbs = rule.verbs
                            $0.apiGroups = rule.apiGroups
                            $0.resources = rule.resources
                            $0.resourceNames = rule.resourceNames
                        }
                    )
                } else {
                    $0.nonResourceRules.append(
                        AuthorizationV1.NonResourceRule {
                            $0.verbs = rule.verbs
                            $0.nonResourceURLs = rule.nonResourceURLs
                        }
                    )
                }
            }
        }
    }

    /// All rules that hold for a user, of the cluster and of a namespace.
    func policyRules(of user: User, namespace: String) -> [RBACV1.PolicyRule] {
        let cluster = self.clusterBindings(of: user).flatMap { self.rules(of: $0.roleRef, "") }
        guard !namespace.isEmpty else { return cluster }
        let local = self.roleBindings.all(in: namespace).sorted { $0.metadata.name < $1.metadata.name }
            .filter { Self.binds($0.subjects, namespace: namespace, user: user) }
            .flatMap { self.rules(of: $0.roleRef, namespace) }
        return cluster + local
    }

    /// The rules of a role; nil when there is no such role.
    func findRules(of reference: RBACV1.RoleRef, _ namespace: String) -> [RBACV1.PolicyRule]? {
        let isThere =
            reference.kind == "Role"
            ? self.roles.find(namespace: namespace, name: reference.name) != nil
            : self.clusterRoles.find(name: reference.name) != nil
        return isThere ? self.rules(of: reference, namespace) : nil
    }

    /// Returns the rules of a role, including those that an aggregated ClusterRole collects.
    private func rules(of reference: RBACV1.RoleRef, _ namespace: String) -> [RBACV1.PolicyRule] {
        if reference.kind == "Role" { return self.roles.find(namespace: namespace, name: reference.name)?.rules ?? [] }
        guard let role = self.clusterRoles.find(name: reference.name) else { return [] }
        guard role.aggregationRule != nil else { return role.rules }
        var rules = role.rules
        var seen: TextSet = [role.metadata.name]
        var waiting = [role]
        while let aggregate = waiting.popLast() {
            let selectors = aggregate.aggregationRule?.clusterRoleSelectors.compactMap { try? LabelSelector($0) } ?? []
            for other in self.clusterRoles.all where selectors.contains(where: { $0.matches(other.metadata.labels) }) {
                guard seen.insert(other.metadata.name).inserted else { continue }
                // The controller may have written them into the aggregate already.
                rules += other.rules.filter { !rules.contains($0) }
                if other.aggregationRule != nil { waiting.append(other) }
            }
        }
        return rules
    }

    private static func binds(_ subjects: [RBACV1.Subject], namespace: String, user: User) -> Bool {
        subjects.contains { Self.isSubject($0, namespace: namespace, user: user) }
    }

    private static func isSubject(_ subject: RBACV1.Subject, namespace: String, user: User) -> Bool {
        subject.kind == "Group" ? user.groups.contains(subject.name) : subject.userName(boundIn: namespace) == user.name
    }

    private static func describe(_ subjects: [RBACV1.Subject], namespace: String, user: User) -> String {
        guard let subject = subjects.first(where: { Self.isSubject($0, namespace: namespace, user: user) }) else {
            return ""
        }
        guard subject.kind == "ServiceAccount" else { return "\(subject.kind) \"\(subject.name)\"" }
        return "ServiceAccount \"\(subject.name)/\(subject.namespace.isEmpty ? namespace : subject.namespace)\""
    }
}

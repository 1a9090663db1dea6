internal import APIServer
internal import KubernetesAPI
internal import KubernetesClient

/// The RBAC objects with which nodes enforce NetworkPolicies.
struct PolicyObjects: Sendable {
    /// The informers for these objects. An object that is correct in the cache needs no request to the API server.
    struct Caches: Sendable {
        let role: Informer<RBACV1.ClusterRole>
        let bindings: Informer<RBACV1.ClusterRoleBinding>

        init(_ informers: SharedInformers) throws {
            self.role = try informers.informer(RBACV1.ClusterRole.self, named: ObjectKey(name: PolicyObjects.roleName))
            self.bindings = try informers.informer()
        }
    }

    private static let roleName = "martlet:policy-enforcer"
    private static let nodes = RBACV1.Subject(kind: "Group", name: "system:nodes")

    let options: ClusterOptions

    /// Makes the role and its binding, and adds what they lack. Every control plane does so, not only the store's
    /// leader: the first one to be upgraded needs them while an earlier version still leads.
    func keep(_ client: KubernetesClient, caches: Caches?) async throws {
        // A CNI provider enforces the policies, with rights of its own.
        guard !self.options.hasExternalNetwork else { return }
        let role = Self.role
        try await DefaultObjects.keep(role: role, client, cache: caches?.role)
        let binding = RBACV1.ClusterRoleBinding {
            $0.metadata = role.metadata
            $0.roleRef = RBACV1.RoleRef(kind: "ClusterRole", name: Self.roleName)
            $0.subjects = [RBACV1.Subject(kind: "User", name: "system:kube-proxy")]
            if self.options.isMultiNode { $0.subjects.append(Self.nodes) }
        }
        try await DefaultObjects.keep(binding: binding, client, cache: caches?.bindings)
    }

    private static var role: RBACV1.ClusterRole {
        RBACV1.ClusterRole {
            $0.metadata.name = Self.roleName
            $0.metadata.annotations = [DefaultObjects.autoupdate: "true"]
            $0.rules = [
                ("", ["namespaces"]), (APIServer.podAddresses.group, [APIServer.podAddresses.resource]),
                ("networking.k8s.io", ["networkpolicies"]),
                ("policy.networking.k8s.io", ["adminnetworkpolicies", "baselineadminnetworkpolicies"]),
            ].map { group, names in
                RBACV1.PolicyRule {
                    $0.verbs = ["list", "watch"]
                    $0.apiGroups = [group]
                    $0.resources = names
                }
            }
        }
    }
}

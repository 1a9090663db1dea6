internal import KubernetesAPI
internal import KubernetesClient

/// The ClusterRole of a controller that Kubernetes does not have, with its binding to the controller's service account.
struct ControllerRole: Sendable {
    private let account: String
    private let role: RBACV1.ClusterRole
    private let roles: Informer<RBACV1.ClusterRole>?
    private let bindings: Informer<RBACV1.ClusterRoleBinding>?

    /// - Parameter informers: the informers to read from; nil if every pass must query the API server.
    init(account: String, rules: [RBACV1.PolicyRule], informers: SharedInformers?) throws {
        self.account = account
        self.role = RBACV1.ClusterRole {
            $0.metadata.name = "martlet:" + account
            $0.metadata.annotations = [DefaultObjects.autoupdate: "true"]
            $0.rules = rules
        }
        self.roles = try informers?.informer(RBACV1.ClusterRole.self, named: ObjectKey(self.role.metadata))
        self.bindings = try informers?.informer()
    }

    /// Creates the role and its binding, and adds what they lack.
    func keep(_ client: KubernetesClient) async throws {
        try await DefaultObjects.keep(role: self.role, client, cache: self.roles)
        let binding = RBACV1.ClusterRoleBinding {
            $0.metadata = self.role.metadata
            $0.roleRef = RBACV1.RoleRef(kind: "ClusterRole", name: self.role.metadata.name)
            $0.subjects = [
                RBACV1.Subject {
                    $0.kind = "ServiceAccount"
                    $0.namespace = "kube-system"
                    $0.name = self.account
                }
            ]
        }
        try await DefaultObjects.keep(binding: binding, client, cache: self.bindings)
    }
}

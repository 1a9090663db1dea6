internal import APIServer
internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient

/// The bindings that let nodes join the cluster, and the helpers that reconcile the cluster's own objects. The other
/// default objects come from the API server or from an `AddOn`.
enum DefaultObjects {
    static let autoupdate = "rbac.authorization.kubernetes.io/autoupdate"

    /// The role that gives the roles `edit` and `admin` the right to read their namespace's past.
    static var historyRole: RBACV1.ClusterRole {
        RBACV1.ClusterRole {
            $0.metadata.name = RBACV1.ClusterRole.historyName
            $0.metadata.labels = ["rbac.authorization.k8s.io/aggregate-to-edit": "true"]
            $0.metadata.annotations = [Self.autoupdate: "true"]
            $0.rules = [HistoryRight.rule]
        }
    }

    /// Makes a role, or adds the rules that it lacks.
    static func keep(role: RBACV1.ClusterRole, _ client: KubernetesClient, cache: Informer<RBACV1.ClusterRole>?)
        async throws
    {
        try await Self.keep(role, client, cache: cache) { found in
            guard found.metadata.annotations[Self.autoupdate] != "false" else { return found }
            var right = found
            right.rules += role.rules.filter { !found.rules.contains($0) }
            return right
        }
    }

    /// Makes the bindings that are missing, and corrects those that were changed.
    static func keepBindings(_ client: KubernetesClient, cache: Informer<RBACV1.ClusterRoleBinding>?) async throws {
        for binding in Self.bindings { try await Self.keep(binding: binding, client, cache: cache) }
    }

    /// Makes a binding, or gives it back its role and subjects.
    static func keep(
        binding: RBACV1.ClusterRoleBinding,
        _ client: KubernetesClient,
        cache: Informer<RBACV1.ClusterRoleBinding>?
    ) async throws {
        try await Self.keep(binding, client, cache: cache) { found in
            guard found.metadata.annotations[Self.autoupdate] != "false" else { return found }
            guard found.roleRef == binding.roleRef else { return nil }
            var right = found
            right.subjects += binding.subjects.filter { !found.subjects.contains($0) }
            return right
        }
    }

    /// Creates an object, or corrects the existing one. It reads before it creates, because creating a Service that
    /// already exists would fail for its cluster IP instead of with AlreadyExists.
    /// - Parameter correct: returns the corrected object, or nil if it must be deleted and created again.
    @discardableResult
    static func keep<T: BuiltInObject>(
        _ wanted: T,
        _ client: KubernetesClient,
        cache: Informer<T>?,
        correct: (T) -> T?
    ) async throws -> T {
        let namespace = wanted.objectMeta.namespace.nonEmpty
        let name = wanted.objectMeta.name
        let key = ObjectKey(namespace: wanted.objectMeta.namespace, name: name)
        if let cached = cache?.get(key), correct(cached)?.underlying == cached.underlying { return cached }
        do {
            let found = try await client.get(T.self, namespace: namespace, name: name)
            if let right = correct(found) {
                return right.underlying == found.underlying ? found : try await client.update(right)
            }
            try await client.delete(T.self, namespace: namespace, name: name)
        } catch let error as StatusError where error.isNotFound {
            // The object is created below.
        }
        return try await client.create(wanted)
    }

    /// The ClusterRoleBindings that let joining machines, and nodes for themselves, request kubelet certificates and
    /// have them approved, and that give the API server access to kubelets that are not Martlet's.
    private static var bindings: [RBACV1.ClusterRoleBinding] {
        let role = "system:certificates.k8s.io:certificatesigningrequests:"
        return [
            ("martlet:kubelet-bootstrap", "system:node-bootstrapper", "Group", BootstrapToken.nodeGroup),
            ("martlet:node-autoapprove-bootstrap", role + "nodeclient", "Group", BootstrapToken.nodeGroup),
            ("martlet:node-autoapprove-certificate-rotation", role + "selfnodeclient", "Group", "system:nodes"),
            // A node's components follow the Services with its kubelet's certificate.
            ("martlet:node-proxier", "system:node-proxier", "Group", "system:nodes"),
            ("martlet:kubelet-api", "system:kubelet-api-admin", "User", ClusterCertificate.kubeletClientName),
        ].map { name, role, kind, subject in
            RBACV1.ClusterRoleBinding {
                $0.metadata.name = name
                $0.metadata.annotations = [Self.autoupdate: "true"]
                $0.roleRef = RBACV1.RoleRef(kind: "ClusterRole", name: role)
                $0.subjects = [RBACV1.Subject(kind: kind, name: subject)]
            }
        }
    }

}

extension RBACV1.RoleRef {
    init(kind: String, name: String) {
        self.init()
        self.apiGroup = "rbac.authorization.k8s.io"
        self.kind = kind
        self.name = name
    }
}

extension RBACV1.Subject {
    init(kind: String, name: String) {
        self.init()
        self.apiGroup = "rbac.authorization.k8s.io"
        self.kind = kind
        self.name = name
    }
}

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

    /// The annotation by which a node reports that it reads pod addresses, and so does not need to read all pods.
    static let upgradedAnnotation = "martlet.io/reads-pod-addresses"

    private static let roleName = "martlet:policy-enforcer"
    /// The role with which earlier versions read all pods, and its binding for control planes.
    private static let formerRoleName = "martlet:network-policy"
    /// The binding of that role for workers.
    private static let formerWorkerBindingName = "martlet:node-network-policy"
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

    /// Takes the right to read all pods from each node as it is upgraded, and deletes the role after the last one.
    static func retireFormerRole(_ client: KubernetesClient, caches: Caches) async throws {
        let workers = caches.bindings.get(ObjectKey(name: Self.formerWorkerBindingName))
        let bindings = [workers, caches.bindings.get(ObjectKey(name: Self.formerRoleName))].compactMap(\.self)
        guard !bindings.isEmpty,
            bindings.allSatisfy({ $0.metadata.annotations[DefaultObjects.autoupdate] != "false" })
        else { return }
        let nodes = try await client.list(CoreV1.Node.self).items
        let remaining = Self.notUpgraded(among: nodes, boundAs: workers?.subjects ?? [Self.nodes])
        guard remaining.isEmpty else {
            guard var workers, workers.subjects != remaining else { return }
            workers.subjects = remaining
            try await client.update(workers)
            return
        }
        // The role is deleted first, because the remaining bindings make a later pass retry after a failure.
        do {
            try await client.delete(RBACV1.ClusterRole.self, name: Self.formerRoleName)
        } catch let error as StatusError where error.isNotFound {
            // An earlier pass has deleted it.
        }
        for binding in bindings {
            try await client.delete(RBACV1.ClusterRoleBinding.self, name: binding.metadata.name)
        }
    }

    /// Returns the users of the nodes that run an earlier version of Martlet and are still bound to the role. A node
    /// writes its own annotations, so the result must never grow: no node may regain the right by claiming to be old.
    static func notUpgraded(among nodes: [CoreV1.Node], boundAs subjects: [RBACV1.Subject]) -> [RBACV1.Subject] {
        let bound = Set(subjects)
        return nodes.map(\.metadata)
            .filter { $0.annotations[KeyRotation.bundleAnnotation] != nil }
            .filter { $0.annotations[Self.upgradedAnnotation] == nil }
            .map { RBACV1.Subject(kind: "User", name: "system:node:\($0.name)") }
            .filter { bound.contains(Self.nodes) || bound.contains($0) }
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

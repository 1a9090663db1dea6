internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient

/// The objects of the ingress controller: its IngressClass, its own roles, and those of the nodes.
enum IngressObjects {
    /// The informers for these objects. An object that is correct in the cache needs no request to the API server.
    struct Caches: Sendable {
        let classes: Informer<NetworkingV1.IngressClass>
        let clusterRole: Informer<RBACV1.ClusterRole>
        let clusterBindings: Informer<RBACV1.ClusterRoleBinding>
        let roles: Informer<RBACV1.Role>
        let bindings: Informer<RBACV1.RoleBinding>
        /// The nodes that serve ingress, for each selector; none if all do.
        let nodes: [Informer<CoreV1.Node>]

        init(_ informers: SharedInformers, nodes selectors: [LabelSelector]) throws {
            self.classes = try informers.informer()
            self.clusterRole = try informers.informer(fieldSelector: "metadata.name=\(IngressObjects.controllerRole)")
            self.clusterBindings = try informers.informer()
            self.roles = try informers.informer(namespace: PublishedTable.namespace)
            self.bindings = try informers.informer(namespace: PublishedTable.namespace)
            self.nodes = try selectors.filter { !$0.isEverything }.map {
                try informers.informer(labelSelector: $0.description)
            }
        }
    }

    private static let className = "martlet"
    private static let controllerRole = "martlet:ingress-controller"
    private static let candidateRole = "martlet:ingress-candidate"
    private static let allNodes = RBACV1.Subject(kind: "Group", name: "system:nodes")
    /// Marks the bindings of the releases in which not every node serves by default.
    private static let choiceAnnotation = "martlet.io/chooses-nodes"

    /// Creates the missing objects, and corrects the roles and bindings.
    static func keep(_ client: KubernetesClient, for settings: IngressSettings, caches: Caches?) async throws {
        let controller = RBACV1.Subject(kind: "User", name: ClusterCertificate.ingressControllerName)
        // A control plane's proxy runs as this user. Its machine holds all Secrets anyway.
        let controlPlanes = RBACV1.Subject(kind: "User", name: "system:kube-proxy")
        var nodeCaches = caches?.nodes
        if settings.nodes == IngressAddOn.defaultNodes, try await Self.trustFormerNodes(client, caches: caches) {
            // The caches do not have the new labels yet.
            nodeCaches = nil
        }
        let serving = try await Self.servingNodes(client, for: settings, caches: nodeCaches)
        for (name, rules, subjects) in [
            (IngressNames.proxyRole, IngressRoles.proxy, [controlPlanes] + serving),
            (Self.candidateRole, IngressRoles.candidate, [controlPlanes, Self.allNodes]),
            (Self.controllerRole, IngressRoles.publisher, [controller]),
        ] {
            try await Self.keepRole(name, rules: rules, for: subjects, client: client, caches: caches)
        }
        try await Self.keepClusterRole(for: controller, client: client, caches: caches)
        try await Self.keepClass(client, cache: caches?.classes)
    }

    /// Returns the nodes that may read the routing table, and that therefore serve it.
    private static func servingNodes(
        _ client: KubernetesClient,
        for settings: IngressSettings,
        caches: [Informer<CoreV1.Node>]?
    ) async throws -> [RBACV1.Subject] {
        guard settings.nodes != [.everything] else { return [Self.allNodes] }
        let nodes: [CoreV1.Node] =
            if let caches {
                caches.flatMap { $0.list() }
            } else {
                try await client.list(CoreV1.Node.self).items.filter(settings.chooses)
            }
        let names = Set(nodes.map(\.metadata.name))
        return names.sorted().map { RBACV1.Subject(kind: "User", name: "system:node:\($0)") }
    }

    /// Trusts the workers with traffic if an earlier release has let them all serve, so that an upgrade takes no
    /// address out of service. It happens once, since the binding is marked afterwards.
    /// - Returns: true if it has done so.
    private static func trustFormerNodes(_ client: KubernetesClient, caches: Caches?) async throws -> Bool {
        let key = ObjectKey(namespace: PublishedTable.namespace, name: IngressNames.proxyRole)
        func isFormer(_ binding: RBACV1.RoleBinding) -> Bool {
            let annotations = binding.metadata.annotations
            return binding.subjects.contains(Self.allNodes) && annotations[Self.choiceAnnotation] == nil
                && annotations[DefaultObjects.autoupdate] != "false"
        }
        guard caches?.bindings.get(key).map(isFormer) != false else { return false }
        do {
            guard isFormer(try await client.get(namespace: key.namespace, name: key.name)) else { return false }
        } catch let error as StatusError where error.isNotFound {
            return false
        }
        for node in try await client.list(CoreV1.Node.self).items where NodeTrust(of: node) == .untrusted {
            try await client.mark(node: node.metadata.name, labels: [NodeTrust.label: NodeTrust.trafficValue])
        }
        return true
    }

    /// Keeps a Role in `kube-system`, and a RoleBinding of the same name with exactly these subjects.
    private static func keepRole(
        _ name: String,
        rules: [RBACV1.PolicyRule],
        for subjects: [RBACV1.Subject],
        client: KubernetesClient,
        caches: Caches?
    ) async throws {
        let metadata = Self.metadata(name, namespace: PublishedTable.namespace)
        let role = RBACV1.Role {
            $0.metadata = metadata
            $0.rules = rules
        }
        try await DefaultObjects.keep(role, client, cache: caches?.roles) { found in
            var right = found
            if found.metadata.annotations[DefaultObjects.autoupdate] != "false" { right.rules = rules }
            return right
        }
        let binding = RBACV1.RoleBinding {
            $0.metadata = metadata
            $0.roleRef = RBACV1.RoleRef(kind: "Role", name: name)
            $0.subjects = subjects
            $0.metadata.annotations[Self.choiceAnnotation] = "true"
        }
        try await DefaultObjects.keep(binding, client, cache: caches?.bindings) { found in
            guard found.metadata.annotations[DefaultObjects.autoupdate] != "false" else { return found }
            var right = found
            right.subjects = subjects
            right.metadata.annotations[Self.choiceAnnotation] = "true"
            return found.roleRef == binding.roleRef ? right : nil
        }
    }

    private static func keepClusterRole(for subject: RBACV1.Subject, client: KubernetesClient, caches: Caches?)
        async throws
    {
        let metadata = Self.metadata(Self.controllerRole, namespace: "")
        let role = RBACV1.ClusterRole {
            $0.metadata = metadata
            $0.rules = IngressRoles.controller
        }
        try await DefaultObjects.keep(role, client, cache: caches?.clusterRole) { found in
            var right = found
            if found.metadata.annotations[DefaultObjects.autoupdate] != "false" { right.rules = role.rules }
            return right
        }
        let binding = RBACV1.ClusterRoleBinding {
            $0.metadata = metadata
            $0.subjects = [subject]
            $0.roleRef = RBACV1.RoleRef(kind: "ClusterRole", name: Self.controllerRole)
        }
        try await DefaultObjects.keep(binding: binding, client, cache: caches?.clusterBindings)
    }

    private static func metadata(_ name: String, namespace: String) -> MetaV1.ObjectMeta {
        MetaV1.ObjectMeta {
            $0.namespace = namespace
            $0.name = name
            $0.annotations = [DefaultObjects.autoupdate: "true"]
        }
    }

    /// Creates the IngressClass unless one with its name exists. It becomes the default only if no other class is.
    private static func keepClass(_ client: KubernetesClient, cache: Informer<NetworkingV1.IngressClass>?) async throws
    {
        guard cache?.get(ObjectKey(name: Self.className)) == nil else { return }
        let classes = try await client.list(NetworkingV1.IngressClass.self).items.map(\.metadata)
        guard !classes.contains(where: { $0.name == Self.className }) else { return }
        let hasDefault = classes.contains { $0.annotations[IngressNames.defaultClassMark] == "true" }
        try await client.create(
            NetworkingV1.IngressClass {
                $0.metadata.name = Self.className
                if !hasDefault { $0.metadata.annotations[IngressNames.defaultClassMark] = "true" }
                $0.spec.controller = IngressNames.controller
            }
        )
    }
}

internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The objects of the ingress controller: its IngressClass, and the nodes' right to read its routing table.
enum IngressObjects {
    /// Informers of the objects: one that is right in its cache costs the API server no request.
    struct Caches: Sendable {
        let classes: Informer<NetworkingV1.IngressClass>
        let role: Informer<RBACV1.Role>
        let binding: Informer<RBACV1.RoleBinding>

        init(_ informers: SharedInformers) throws {
            self.classes = try informers.informer()
            self.role = try informers.informer(RBACV1.Role.self, named: IngressObjects.roleKey)
            self.binding = try informers.informer(RBACV1.RoleBinding.self, named: IngressObjects.roleKey)
        }
    }

    private static let className = "martlet"
    private static let roleKey = ObjectKey(namespace: PublishedTable.namespace, name: "martlet:ingress-proxy")

    /// Makes what is missing, and corrects the rights.
    static func keep(_ client: KubernetesClient, caches: Caches?) async throws {
        let metadata = MetaV1.ObjectMeta {
            ($0.namespace, $0.name) = (Self.roleKey.namespace, Self.roleKey.name)
            $0.annotations = [DefaultObjects.autoupdate: "true"]
        }
        let role = RBACV1.Role {
            $0.metadata = metadata
            $0.rules = [
                RBACV1.PolicyRule {
                    ($0.verbs, $0.apiGroups, $0.resources) = (["get", "list", "watch"], [""], ["secrets"])
                    $0.resourceNames = PublishedTable.names
                }
            ]
        }
        try await DefaultObjects.keep(role, client, cache: caches?.role) { found in
            var right = found
            if found.metadata.annotations[DefaultObjects.autoupdate] != "false" { right.rules = role.rules }
            return right
        }
        let binding = RBACV1.RoleBinding {
            $0.metadata = metadata
            $0.roleRef = RBACV1.RoleRef(kind: "Role", name: Self.roleKey.name)
            $0.subjects = [.init(kind: "User", name: "system:kube-proxy"), .init(kind: "Group", name: "system:nodes")]
        }
        try await DefaultObjects.keep(binding, client, cache: caches?.binding) { found in
            guard found.metadata.annotations[DefaultObjects.autoupdate] != "false" else { return found }
            var right = found
            right.subjects = binding.subjects
            return found.roleRef == binding.roleRef ? right : nil
        }
        try await Self.keepClass(client, cache: caches?.classes)
    }

    /// A class that has its name is left as it is; and it is the default only where there is no other.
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

extension ClusterOptions {
    /// The node's HAProxy, whether it runs or not.
    var haproxy: HAProxyProcess {
        HAProxyProcess(directory: "\(self.stateDirectory)/ingress", cgroup: self.ingressCgroupName)
    }

    /// The control group of HAProxy.
    var ingressCgroupName: String { self.cgroupName + "-ingress" }

    /// The ports of Ingresses. No Gateway gets SSH's, the cluster's own or a NodePort, even while they are free.
    var ingressPorts: IngressPorts {
        var ports = IngressPorts()
        (ports.http, ports.https) = (self.ingressHTTPPort, self.ingressHTTPSPort)
        let own = [22, self.securePort, self.storePort, self.storePeerPort, self.kubeletPort, self.dnsPort]
        ports.reserved = own.map { $0...$0 } + [10_248...10_259, 30_000...32_767]
        return ports
    }
}

internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The service of the cluster's DNS server, which is this process, and who may join the cluster. All else that a
/// cluster has from its first moment the API server makes itself.
struct DefaultObjects: Sendable {
    /// Informers of the objects: one that is right in its cache costs the API server no request.
    struct Caches: Sendable {
        let bindings: Informer<RBACV1.ClusterRoleBinding>
        let policy: PolicyObjects.Caches
        let service: Informer<CoreV1.Service>
        let slice: Informer<DiscoveryV1.EndpointSlice>
        let storage: StorageObjects.Caches
        let ingress: IngressObjects.Caches

        init(_ informers: SharedInformers, ingressNodes: LabelSelector) throws {
            self.bindings = try informers.informer()
            self.ingress = try IngressObjects.Caches(informers, nodes: ingressNodes)
            self.storage = try StorageObjects.Caches(informers)
            self.policy = try PolicyObjects.Caches(informers)
            self.service = try informers.informer(namespace: "kube-system", fieldSelector: "metadata.name=kube-dns")
            self.slice = try informers.informer(namespace: "kube-system", fieldSelector: "metadata.name=kube-dns")
        }
    }

    static let autoupdate = "rbac.authorization.kubernetes.io/autoupdate"

    let options: ClusterOptions

    /// Makes what is missing, and corrects what was changed.
    func keep(_ client: KubernetesClient, caches: Caches?) async throws {
        for binding in Self.bindings { try await Self.keep(binding: binding, client, cache: caches?.bindings) }
        guard !self.options.skippedPhases.contains(.dns) else { return }
        let (service, slice) = (self.dnsService, self.dnsSlice)
        let kept = try await Self.keep(service, client, cache: caches?.service) { found in
            // With a selector it has been given other endpoints.
            guard found.spec.selector.isEmpty else { return found }
            guard found.spec.clusterIP == service.spec.clusterIP else { return nil }
            guard !Self.areSame(found.spec.ports, service.spec.ports) else { return found }
            var right = found
            right.spec.ports = service.spec.ports
            return right
        }
        guard kept.spec.selector.isEmpty else { return }
        try await Self.keep(slice, client, cache: caches?.slice) { found in
            var right = found
            right.metadata.labels.merge(slice.metadata.labels) { $1 }
            right.endpoints = slice.endpoints
            right.ports = slice.ports
            return right
        }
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
            // Earlier versions bound every bootstrap token, whatever it was made for.
            right.subjects.removeAll { $0.name == BootstrapToken.group }
            right.subjects += binding.subjects.filter { !found.subjects.contains($0) }
            return right
        }
    }

    /// Makes an object, or corrects the one that is there. Looks before it makes: a service that is there already would
    /// be refused for its address, not for its name.
    /// - Parameter correct: the object as it should be; nil: it has to be made anew.
    @discardableResult
    static func keep<T: TypedMessage>(
        _ wanted: T,
        _ client: KubernetesClient,
        cache: Informer<T>?,
        correct: (T) -> T?
    ) async throws -> T {
        let (namespace, name) = (wanted.objectMeta.namespace.nonEmpty, wanted.objectMeta.name)
        let key = ObjectKey(namespace: wanted.objectMeta.namespace, name: name)
        if let cached = cache?.get(key), correct(cached)?.underlying == cached.underlying { return cached }
        do {
            let found = try await client.get(T.self, namespace: namespace, name: name)
            if let right = correct(found) {
                return right.underlying == found.underlying ? found : try await client.update(right)
            }
            try await client.delete(T.self, namespace: namespace, name: name)
        } catch let error as StatusError where error.isNotFound {
            // It is made now.
        }
        return try await client.create(wanted)
    }

    /// True if two port lists are equal apart from the API server's defaults.
    private static func areSame(_ found: [CoreV1.ServicePort], _ wanted: [CoreV1.ServicePort]) -> Bool {
        found.elementsEqual(wanted) { found, wanted in
            found.name == wanted.name && found.protocol == wanted.protocol && found.port == wanted.port
                && found.targetPort.intVal == wanted.targetPort.intVal
        }
    }

    /// The ClusterRoleBindings that let joining machines, and nodes for themselves, request kubelet certificates and
    /// have them approved, and that give the API server access to kubelets that are not Martlet's.
    private static var bindings: [RBACV1.ClusterRoleBinding] {
        let role = "system:certificates.k8s.io:certificatesigningrequests:"
        return [
            ("martlet:kubelet-bootstrap", "system:node-bootstrapper", "Group", BootstrapToken.nodeGroup),
            ("martlet:node-autoapprove-bootstrap", role + "nodeclient", "Group", BootstrapToken.nodeGroup),
            ("martlet:node-autoapprove-certificate-rotation", role + "selfnodeclient", "Group", "system:nodes"),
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

    private var dnsService: CoreV1.Service {
        var service = CoreV1.Service()
        service.metadata.namespace = "kube-system"
        service.metadata.name = "kube-dns"
        service.metadata.labels = [
            "k8s-app": "kube-dns", "kubernetes.io/cluster-service": "true", "kubernetes.io/name": "CoreDNS",
        ]
        service.spec.clusterIP = self.options.dnsServiceAddress
        service.spec.type = .clusterIP
        service.spec.ports = [
            Self.port("dns", transport: .udp, number: 53, target: self.options.dnsPort),
            Self.port("dns-tcp", transport: .tcp, number: 53, target: self.options.dnsPort),
        ]
        return service
    }

    /// The service has no selector: this process is its only endpoint.
    var dnsSlice: DiscoveryV1.EndpointSlice {
        DiscoveryV1.EndpointSlice {
            $0.metadata.namespace = "kube-system"
            $0.metadata.name = "kube-dns"
            $0.metadata.labels = [DiscoveryV1.EndpointSlice.serviceNameLabel: "kube-dns"]
            $0.addressType = self.options.serviceRange.family.addressType
            $0.ports = [("dns", CoreV1.PortProtocol.udp), ("dns-tcp", .tcp)].map { name, transport in
                DiscoveryV1.EndpointPort {
                    $0.name = name
                    $0.protocol = transport
                    $0.port = Int32(self.options.dnsPort)
                }
            }
            $0.endpoints = [
                DiscoveryV1.Endpoint {
                    $0.addresses = [self.options.nodeAddress]
                    $0.conditions.ready = true
                }
            ]
        }
    }

    private static func port(_ name: String, transport: CoreV1.PortProtocol, number: Int, target: Int)
        -> CoreV1.ServicePort
    {
        var port = CoreV1.ServicePort()
        port.name = name
        port.protocol = transport
        port.port = Int32(number)
        port.targetPort.intVal = Int32(target)
        return port
    }
}

extension RBACV1.RoleRef {
    init(kind: String, name: String) {
        self.init()
        (self.apiGroup, self.kind, self.name) = ("rbac.authorization.k8s.io", kind, name)
    }
}

extension RBACV1.Subject {
    init(kind: String, name: String) {
        self.init()
        (self.apiGroup, self.kind, self.name) = ("rbac.authorization.k8s.io", kind, name)
    }
}

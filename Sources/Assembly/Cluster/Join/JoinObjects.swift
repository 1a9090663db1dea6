internal import Controllers
internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Settings

/// The objects of a cluster that nodes can join: kubeadm's ConfigMaps and roles, and those for Martlet's workers.
struct JoinObjects: Sendable {
    private static let label = (key: "app.kubernetes.io/managed-by", value: "martlet")

    let options: ClusterOptions
    let endpoint: ControlPlaneEndpoint
    let authorityPEM: String

    /// Returns one reconciliation pass for each kind, which creates missing objects and corrects changed ones.
    func keepers(_ informers: SharedInformers) throws -> [@Sendable () async throws -> Void] {
        // cluster-info comes last, so that all other objects exist by the time a node can verify it.
        try [
            Self.keeper(of: Self.clusterRoles, informers) { $0.rules = $1.rules },
            Self.keeper(of: Self.clusterRoleBindings, informers) { $0.subjects = $1.subjects },
            Self.keeper(of: Self.readers.map(\.role), informers) { $0.rules = $1.rules },
            Self.keeper(of: Self.readers.map(\.binding), informers) { $0.subjects = $1.subjects },
            Self.keeper(of: self.configMaps(), informers) { Self.correct(&$0, to: $1) },
        ]
    }

    /// Gives a ConfigMap the wanted entries. If it is from kubeadm, what they replace is kept as `KEY.original`.
    static func correct(_ found: inout CoreV1.ConfigMap, to wanted: CoreV1.ConfigMap) {
        let isForeign = found.metadata.labels[Self.label.key] != Self.label.value
        for (key, text) in wanted.data {
            if isForeign, let former = found.data[key], former != text { found.data["\(key).original"] = former }
            found.data[key] = text
        }
    }

    private static func keeper<T: BuiltInObject>(
        of objects: [T],
        _ informers: SharedInformers,
        correct: @escaping @Sendable (_ found: inout T, _ wanted: T) -> Void
    ) throws -> @Sendable () async throws -> Void {
        let cache = try informers.informer(T.self, labelSelector: "\(Self.label.key)=\(Self.label.value)")
        return {
            for wanted in objects {
                try await DefaultObjects.keep(wanted, informers.client, cache: cache) { found in
                    guard found.objectMeta.annotations[DefaultObjects.autoupdate] != "false" else { return found }
                    var right = found
                    correct(&right, wanted)
                    // Without the label, the object is not in the cache, and each pass would request it.
                    right.objectMeta.labels[Self.label.key] = Self.label.value
                    return right
                }
            }
        }
    }

    private static func metadata(_ name: String, in namespace: String = "") -> MetaV1.ObjectMeta {
        MetaV1.ObjectMeta {
            $0.name = name
            $0.namespace = namespace
            $0.labels = [Self.label.key: Self.label.value]
        }
    }

    // MARK: ConfigMaps

    private func configMaps() throws -> [CoreV1.ConfigMap] {
        var kubeconfig = Kubeconfig()
        kubeconfig.clusters[""] = .init(server: self.endpoint.url, certificateAuthorityPEM: self.authorityPEM)
        let shared = SharedConfiguration(self.options, authorityPEM: self.authorityPEM).data
        let info = BootstrapSigner.clusterInfo
        return [
            (Self.metadata(SharedConfiguration.key.name, in: "kube-system"), shared),
            (Self.metadata("kubeadm-config", in: "kube-system"), ["ClusterConfiguration": self.clusterConfiguration]),
            (Self.metadata("kubelet-config", in: "kube-system"), ["kubelet": self.kubeletConfiguration]),
            (Self.metadata(info.name, in: info.namespace), ["kubeconfig": try kubeconfig.yaml()]),
        ].map { metadata, data in
            CoreV1.ConfigMap {
                $0.metadata = metadata
                $0.data = data
            }
        }
    }

    private var clusterConfiguration: String {
        """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        clusterName: \(AdministratorFile.clusterName)
        controlPlaneEndpoint: "\(self.endpoint)"
        kubernetesVersion: \(ProductVersion.kubernetes)
        networking:
          dnsDomain: \(self.options.networking.dnsDomain)
          podSubnet: \(self.options.podRanges.flagText)
          serviceSubnet: \(self.options.serviceRanges.flagText)

        """
    }

    /// The configuration for kubelets that `kubeadm join` sets up. The API server verifies their serving certificates.
    private var kubeletConfiguration: String {
        """
        apiVersion: kubelet.config.k8s.io/v1beta1
        kind: KubeletConfiguration
        authentication:
          x509: {clientCAFile: /etc/kubernetes/pki/ca.crt}
        cgroupDriver: systemd
        clusterDNS: ["\(self.options.dnsServiceAddress)"]
        clusterDomain: \(self.options.networking.dnsDomain)
        rotateCertificates: true
        serverTLSBootstrap: true
        staticPodPath: /etc/kubernetes/manifests

        """
    }

    // MARK: RBAC

    private static let approver = "martlet:\(KubeletServingApprover.name)"
    private static let nodes = RBACV1.Subject(kind: "Group", name: "system:nodes")
    private static let bootstrappers = RBACV1.Subject(kind: "Group", name: BootstrapToken.nodeGroup)

    private static var clusterRoles: [RBACV1.ClusterRole] {
        let group = "certificates.k8s.io"
        let approval = [
            Self.rule(["update"], on: "certificatesigningrequests/approval", group: group),
            Self.rule(["approve"], on: "signers", group: group, names: ["kubernetes.io/kubelet-serving"]),
        ]
        return [("martlet:get-nodes", [Self.rule(["get", "list"], on: "nodes")]), (Self.approver, approval)]
            .map { name, rules in
                RBACV1.ClusterRole {
                    $0.metadata = Self.metadata(name)
                    $0.rules = rules
                }
            }
    }

    private static var clusterRoleBindings: [RBACV1.ClusterRoleBinding] {
        let account = "system:serviceaccount:kube-system:\(KubeletServingApprover.name)"
        let bindings = [
            ("martlet:get-nodes", "martlet:get-nodes", Self.bootstrappers),
            (Self.approver, Self.approver, RBACV1.Subject(kind: "User", name: account)),
        ]
        return bindings.map { name, role, subject in
            RBACV1.ClusterRoleBinding {
                $0.metadata = Self.metadata(name)
                $0.roleRef = RBACV1.RoleRef(kind: "ClusterRole", name: role)
                $0.subjects = [subject]
            }
        }
    }

    /// A role to read each of the ConfigMaps and the uploaded certificates, and its binding.
    private static var readers: [(role: RBACV1.Role, binding: RBACV1.RoleBinding)] {
        let info = BootstrapSigner.clusterInfo
        let joining = [Self.bootstrappers, Self.nodes]
        let anonymous = [RBACV1.Subject(kind: "User", name: "system:anonymous")]
        func reading(_ name: String) -> RBACV1.PolicyRule { Self.rule(["get"], on: "configmaps", names: [name]) }
        let following = Self.rule(["get", "list", "watch"], on: "configmaps", names: [SharedConfiguration.key.name])
        let corefile = Self.rule(["list", "watch"], on: "configmaps", names: ["coredns"])
        let uploaded = Self.rule(["get"], on: "secrets", names: [UploadedCertificates.secretName])
        return [
            (Self.metadata("martlet:nodes-martlet-config", in: "kube-system"), following, joining),
            (Self.metadata("martlet:nodes-coredns", in: "kube-system"), corefile, [Self.nodes]),
            (Self.metadata("kubeadm:nodes-kubeadm-config", in: "kube-system"), reading("kubeadm-config"), joining),
            (Self.metadata("kubeadm:kubelet-config", in: "kube-system"), reading("kubelet-config"), joining),
            (Self.metadata("kubeadm:kubeadm-certs", in: "kube-system"), uploaded, [Self.bootstrappers]),
            (Self.metadata("kubeadm:bootstrap-signer-clusterinfo", in: info.namespace), reading(info.name), anonymous),
        ].map { metadata, rule, subjects in
            let role = RBACV1.Role {
                $0.metadata = metadata
                $0.rules = [rule]
            }
            let binding = RBACV1.RoleBinding {
                $0.metadata = metadata
                $0.roleRef = RBACV1.RoleRef(kind: "Role", name: metadata.name)
                $0.subjects = subjects
            }
            return (role, binding)
        }
    }

    private static func rule(
        _ verbs: [String],
        on resource: String,
        group: String = "",
        names: [String] = []
    ) -> RBACV1.PolicyRule {
        RBACV1.PolicyRule {
            $0.verbs = verbs
            $0.apiGroups = [group]
            $0.resources = [resource]
            $0.resourceNames = names
        }
    }
}

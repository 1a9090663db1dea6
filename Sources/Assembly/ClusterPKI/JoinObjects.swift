internal import Controllers
internal import Core
package import DesiredObjects
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Node
package import NodeConfiguration
internal import Settings

/// The objects of a cluster that nodes can join: kubeadm's ConfigMaps and roles, and those for Martlet's workers.
package struct JoinObjects: Sendable {
    private static let label = (key: "app.kubernetes.io/managed-by", value: "martlet")

    let options: ClusterOptions
    let endpoint: ControlPlaneEndpoint
    let caPEM: String

    package init(options: ClusterOptions, endpoint: ControlPlaneEndpoint, caPEM: String) {
        self.options = options
        self.endpoint = endpoint
        self.caPEM = caPEM
    }

    /// Returns the objects. cluster-info comes last, so that all others exist by the time a node can verify it.
    package func all() throws -> [DesiredObject] {
        let maps = try self.configMaps().map { wanted in
            DesiredObject(wanted) { found in
                var right = found
                if !DesiredObject.isTakenOver(found) { Self.correct(&right, to: wanted) }
                return right
            }
        }
        return Self.rights + [DesiredObject(name: "the ConfigMaps for joining", inOrder: maps)]
    }

    /// Gives a ConfigMap the wanted entries. If it is from kubeadm, what they replace is kept as `KEY.original`.
    static func correct(_ found: inout CoreV1.ConfigMap, to wanted: CoreV1.ConfigMap) {
        let isForeign = found.metadata.labels[Self.label.key] != Self.label.value
        for (key, text) in wanted.data {
            if isForeign, let former = found.data[key], former != text { found.data["\(key).original"] = former }
            found.data[key] = text
        }
        found.metadata.labels[Self.label.key] = Self.label.value
    }

    private static func metadata(_ name: String, in namespace: String) -> MetaV1.ObjectMeta {
        MetaV1.ObjectMeta {
            $0.name = name
            $0.namespace = namespace
            $0.labels = [Self.label.key: Self.label.value]
        }
    }

    // MARK: ConfigMaps

    private func configMaps() throws -> [CoreV1.ConfigMap] {
        var kubeconfig = Kubeconfig()
        kubeconfig.clusters[""] = .init(server: self.endpoint.url, caPEM: self.caPEM)
        let shared = SharedConfiguration(self.options, caPEM: self.caPEM).data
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

    /// The rights to read each of the ConfigMaps and the uploaded certificates, and those that joining takes.
    private static var rights: [DesiredObject] {
        func grant(
            _ name: String,
            in namespace: String = "kube-system",
            rule: RBACV1.PolicyRule,
            to subjects: RBACV1.Subject...
        ) -> [DesiredObject] {
            DesiredObject.grant(name, in: namespace, rules: [rule], to: subjects, additions: .removed)
        }
        func reading(_ name: String, verbs: [String] = ["get"]) -> RBACV1.PolicyRule {
            .init(verbs, on: ["configmaps"], names: [name])
        }
        let group = "certificates.k8s.io"
        let approval = [
            RBACV1.PolicyRule(["update"], on: ["certificatesigningrequests/approval"], group: group),
            RBACV1.PolicyRule(["approve"], on: ["signers"], group: group, names: ["kubernetes.io/kubelet-serving"]),
        ]
        let approver = RBACV1.Subject(
            kind: "User",
            name: "system:serviceaccount:kube-system:\(KubeletServingApprover.name)"
        )
        let anonymous = RBACV1.Subject(kind: "User", name: "system:anonymous")
        let shared = reading(SharedConfiguration.key.name, verbs: ["get", "list", "watch"])
        let uploaded = RBACV1.PolicyRule(["get"], on: ["secrets"], names: [UploadedCertificates.secretName])
        let info = BootstrapSigner.clusterInfo
        return [
            DesiredObject.grant(
                "martlet:\(KubeletServingApprover.name)",
                rules: approval,
                to: [approver],
                additions: .removed
            ),
            grant("martlet:get-nodes", in: "", rule: .init(["get", "list"], on: ["nodes"]), to: .bootstrappers),
            grant("martlet:nodes-martlet-config", rule: shared, to: .bootstrappers, .nodes),
            grant("martlet:nodes-coredns", rule: reading("coredns", verbs: ["list", "watch"]), to: .nodes),
            grant("kubeadm:nodes-kubeadm-config", rule: reading("kubeadm-config"), to: .bootstrappers, .nodes),
            grant("kubeadm:kubelet-config", rule: reading("kubelet-config"), to: .bootstrappers, .nodes),
            grant("kubeadm:kubeadm-certs", rule: uploaded, to: .bootstrappers),
            grant("kubeadm:bootstrap-signer-clusterinfo", in: info.namespace, rule: reading(info.name), to: anonymous),
        ].flatMap(\.self)
    }
}

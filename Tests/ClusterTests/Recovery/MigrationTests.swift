import Documents
import KubernetesAPI
import Settings
import Testing
import Wire

@testable import ClusterPKI
@testable import Migration

/// The settings that `martlet migrate` derives from another cluster's objects.
struct MigrationTests {
    private static let server = "--kube-apiserver-arg="

    private func configMap(_ text: String) -> Message {
        CoreV1.ConfigMap {
            $0.metadata.namespace = "kube-system"
            $0.metadata.name = "kubeadm-config"
            $0.data["ClusterConfiguration"] = text
        }.underlying
    }

    private func settings(
        _ objects: [Message],
        of distribution: KubernetesDistribution,
        names: [String] = [],
        ranges: [String: String] = [:]
    ) throws -> FormerSettings {
        var cluster = FormerCluster(nodeName: "here")
        for object in objects { cluster.add(object) }
        return try FormerSettings(cluster, of: distribution, serverNames: names, ranges: ranges)
    }

    @Test(arguments: [
        "{oidc-client-id: shop, goaway-chance: '0.1'}",
        "[{name: oidc-client-id, value: shop}, {name: goaway-chance, value: '0.1'}]",
    ])
    func kubeadmConfigurationIsTakenOver(extraArgs: String) throws {
        let text = """
            controlPlaneEndpoint: api.example:443
            networking: {podSubnet: 10.7.0.0/16, serviceSubnet: 10.8.0.0/16, dnsDomain: shop.local}
            apiServer: {extraArgs: \(extraArgs)}
            """
        let node = CoreV1.Node { $0.metadata.name = "old" }.underlying
        let names = ["old", "kubernetes", "kubernetes.default.svc.shop.local", "10.8.0.1", "api.example"]
        let settings = try self.settings([self.configMap(text), node], of: .kubeadm, names: names)
        let flags = [
            "--pod-cidr": "10.7.0.0/16", "--service-cidr": "10.8.0.0/16", "--cluster-domain": "shop.local",
            "--control-plane-endpoint": "api.example:443", "--apiserver-cert-extra-sans": "api.example",
            Self.server + "oidc-client-id": "shop",
            Self.server + "service-account-issuer": "https://kubernetes.default.svc.shop.local",
        ]
        #expect(settings.settings.flags == flags)
        #expect(settings.dropped == ["kube-apiserver --goaway-chance"])
    }

    @Test func mirrorPodsAndDaemonSetsDecide() throws {
        let pod = """
            {"metadata":{"namespace":"kube-system","annotations":{"kubernetes.io/config.mirror":"a"}},
             "spec":{"containers":[{"name":"kube-apiserver","command":["kube-apiserver",
              "--advertise-address=192.0.2.9","--client-ca-file=/etc/kubernetes/pki/ca.crt","--tls-cert-file=/own.crt",
              "--etcd-servers=https://127.0.0.1:2379","--service-account-issuer=a","--service-account-issuer=b",
              "--feature-gates=ImageVolume=true,Other=true","--encryption-provider-config=/enc.yaml"]}]}}
            """
        let set = """
            {"metadata":{"namespace":"kube-system","name":"kube-proxy"},
             "spec":{"template":{"spec":{"volumes":[{"name":"cni","hostPath":{"path":"/etc/cni/net.d"}}]}}}}
            """
        let objects = try [
            self.configMap("{controlPlaneEndpoint: '192.0.2.9:6443', apiServer: {extraArgs: {oidc-client-id: old}}}"),
            Message(CoreV1.Pod.schema, json: Array(pod.utf8)), Message(AppsV1.DaemonSet.schema, json: Array(set.utf8)),
        ]
        let ranges = ["serviceips": "10.8.0.0/16", "servicenodeports": "30000-32767"]
        let settings = try self.settings(objects, of: .kubeadm, ranges: ranges)
        let flags = [
            "--service-cidr": "10.8.0.0/16", "--feature-gates": "ImageVolume=true", "--network-backend": "none",
            "--skip-phases": "addon/kube-proxy", Self.server + "service-account-issuer": "a,b",
        ]
        #expect(settings.settings.flags == flags)
        #expect(settings.dropped == ["kube-apiserver --tls-cert-file", "kube-apiserver --feature-gates Other=true"])
        #expect(settings.address == "192.0.2.9" && settings.encryptionPath == "/enc.yaml")
    }

    @Test func theFlagsOfAK3sServerAreTakenOver() throws {
        let words = """
            ["server","--cluster-init","--cluster-cidr","10.7.0.0/16","--cluster-cidr","fd00:7::/56","--selinux",
             "--kubelet-arg","--max-pods=200","--disable","traefik,servicelb","--token","********","--tls-san","a.test"]
            """
        let nodes = [#"["agent","--docker"]"#, words].map { text in
            CoreV1.Node { $0.metadata.annotations["k3s.io/node-args"] = text }.underlying
        }
        let settings = try self.settings(nodes, of: .k3s)
        let issuer = "https://kubernetes.default.svc.cluster.local"
        let flags = [
            "--pod-cidr": "10.7.0.0/16,fd00:7::/56", "--service-cidr": "10.43.0.0/16", "--load-balancers": "false",
            "--kubelet-arg=max-pods": "200", "--apiserver-cert-extra-sans": "a.test",
            Self.server + "service-account-issuer": issuer, Self.server + "api-audiences": "\(issuer),k3s",
        ]
        #expect(settings.settings.flags == flags)
        #expect(settings.dropped == ["k3s --selinux"])
    }

    @Test(arguments: [KubernetesDistribution.kubeadm, .k3s])
    func theFlagsThatAWorkerReportsDoNotCount(distribution: KubernetesDistribution) throws {
        let objects = try ["agent", "here", "server"].flatMap { name in
            var node = CoreV1.Node { $0.metadata.name = name }
            if name == "server" { node.metadata.labels[NodeTrust.controlPlaneLabel] = "" }
            node.metadata.annotations["k3s.io/node-args"] =
                #"["server","--kube-apiserver-arg=oidc-client-id=\#(name)"]"#
            let pod = """
                {"metadata":{"namespace":"kube-system","annotations":{"kubernetes.io/config.mirror":"a"}},
                 "spec":{"nodeName":"\(name)",
                  "containers":[{"name":"kube-apiserver","args":["--oidc-client-id=\(name)"]}]}}
                """
            return [node.underlying, try Message(CoreV1.Pod.schema, json: Array(pod.utf8))]
        }
        #expect(try self.settings(objects, of: distribution).settings.flags[Self.server + "oidc-client-id"] == "server")
    }

    @Test func theTextsOfKubeadmAreKept() {
        var found = CoreV1.ConfigMap { $0.data = ["kubelet": "former"] }
        JoinObjects.correct(&found, to: CoreV1.ConfigMap { $0.data = ["kubelet": "own"] })
        #expect(found.data["kubelet"] == "own" && found.data["kubelet.original"] == "former")
    }
}

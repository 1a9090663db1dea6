internal import Core
internal import KubernetesAPI
package import KubernetesClient
package import NodeConfiguration
internal import Proxy
internal import Settings

/// The ConfigMap `martlet-config`: the settings that nodes take from the control plane.
package struct SharedConfiguration: Sendable {
    package static let key = ObjectKey(namespace: "kube-system", name: "martlet-config")

    package let data: [String: String]

    package init(data: [String: String]) { self.data = data }

    package init(_ options: ClusterOptions, caPEM: String) {
        self.data = [
            "node-flags": NodeRecord.text(of: options.clusterSettings.flags),
            "control-plane-flags": NodeRecord.text(of: options.controlPlaneSettings.flags),
            "store-url": options.storeClientURL,
            "ca.crt": caPEM,
        ]
    }

    /// Reads the ConfigMap, or derives the settings from `kubeadm-config` in a kubeadm cluster. In such a cluster,
    /// DaemonSets provide the pod network and the service proxy, and CoreDNS runs in pods.
    package init(_ client: KubernetesClient) async throws {
        func read(_ name: String) async throws -> [String: String] {
            try await client.get(CoreV1.ConfigMap.self, namespace: Self.key.namespace, name: name).data
        }
        do {
            self.data = try await read(Self.key.name)
        } catch let error as StatusError where [403, 404].contains(error.status.code) {
            let text = try await read("kubeadm-config")["ClusterConfiguration"] ?? ""
            var settings = try KubeadmConfiguration(yaml: Array(text.utf8), for: .initialization).settings
            settings[\.networking.$backend] = .external
            settings[\.$skipPhases] = [.proxy, .dns]
            self.data = ["node-flags": NodeRecord.text(of: settings.flags)]
        }
    }

    package var clusterSettings: NodeDocument {
        NodeRecord(text: self.data["node-flags"] ?? "").settings.filter { $0.scope == .cluster }
    }

    package var controlPlaneSettings: NodeDocument { NodeRecord(text: self.data["control-plane-flags"] ?? "").settings }

    /// The client URL of one of the store's members; nil in a cluster that kubeadm made.
    package var storeURL: String? { self.data["store-url"] }

    package var caPEM: String? { self.data["ca.crt"] }
}

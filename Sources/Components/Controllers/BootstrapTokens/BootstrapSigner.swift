package import ControllerRuntime
package import Core
internal import Identity
internal import KubernetesAPI
package import KubernetesClient

/// Signs the kubeconfig in `cluster-info` with every bootstrap token, so that a joining node can verify it.
package struct BootstrapSigner: Controller {
    package static let name = "bootstrap-signer"
    /// The ConfigMap that anybody may read to discover the cluster.
    package static let clusterInfo = ObjectKey(namespace: "kube-public", name: "cluster-info")

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            Watch(CoreV1.ConfigMap.resource) { change, _ in
                ObjectKey(change.metadata) == Self.clusterInfo ? [Self.clusterInfo] : []
            }
            .outlines { ObjectKey(ObjectMetadata.of($0)) == Self.clusterInfo },
            Watch(CoreV1.Secret.resource, indexes: [.namespace]) { change, _ in
                change.metadata.namespace == BootstrapToken.namespace ? [Self.clusterInfo] : []
            }
            .outlines(except: CoreV1.Secret.isBootstrapToken),
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard var info = world.get(CoreV1.ConfigMap.self, key), let kubeconfig = info.data["kubeconfig"] else {
            return Reconciliation()
        }
        var data = info.data.filter { !$0.key.hasPrefix(BootstrapToken.signatureKeyPrefix) }
        for secret in world.list(CoreV1.Secret.self, namespace: BootstrapToken.namespace) {
            guard let record = secret.bootstrapToken, record.allows(.signing, at: now) else { continue }
            data[record.token.signatureKey] = record.token.signature(of: kubeconfig)
        }
        guard data != info.data else { return Reconciliation() }
        info.data = data
        return Reconciliation([.update(info)])
    }
}

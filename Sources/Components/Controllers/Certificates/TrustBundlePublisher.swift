internal import APIRules
package import ControllerRuntime
package import Core
internal import Identity
internal import KubernetesAPI
package import KubernetesClient

/// Publishes the API server's CA as the one ClusterTrustBundle of its signer (KEP-3257).
package struct TrustBundlePublisher: Controller {
    private typealias Bundle = CertificatesV1.ClusterTrustBundle

    package static let name = "kube-apiserver-serving-clustertrustbundle-publisher"

    private let wanted: Bundle

    /// Makes the controller that publishes these certificates.
    package init(rootCAPEM: String) {
        self.wanted = Bundle {
            // A new CA gets a new name, so that a watcher never sees one bundle flip between two CAs.
            $0.metadata.name = Bundle.namePrefix(ofSigner: Bundle.servingSigner) + HashName.sha256(rootCAPEM).prefix(24)
            $0.spec.signerName = Bundle.servingSigner
            $0.spec.trustBundle = rootCAPEM
        }
    }

    package var watches: [Watch<ObjectKey>] {
        let keys = [ObjectKey(name: Bundle.servingSigner)]
        // The watch of namespaces triggers the first reconciliation in a cluster that has no bundle yet.
        return [
            Watch(Bundle.resource) { _, _ in keys },
            Watch(CoreV1.Namespace.resource) { change, _ in change.metadata.name == "kube-system" ? keys : [] },
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        let bundles = world.list(Bundle.self).filter(\.isOfServingSigner)
        guard var present = bundles.first(where: { $0.metadata.name == self.wanted.metadata.name }) else {
            return Reconciliation([.create(self.wanted).tolerating(.alreadyExists)])
        }
        guard present.spec == self.wanted.spec else {
            present.spec = self.wanted.spec
            return Reconciliation([.update(present)])
        }
        let former = bundles.filter { $0.metadata.name != present.metadata.name && !$0.metadata.isDeleting }
        return Reconciliation(former.map { .delete($0).tolerating(.notFound) })
    }
}

internal import KubernetesAPI

extension CoreV1.ClusterTrustBundleProjection {
    /// The file's content: the trust anchors of the bundles that it selects, each once and in canonical PEM (KEP-3257).
    /// - Throws: if it selects none and is not optional.
    func anchors(among bundles: [TrustBundles.Bundle]) throws(OperationError) -> String {
        let selector = self.labelSelector.flatMap { try? LabelSelector($0) }
        let selected = bundles.filter {
            let bundle = $0.object
            if let name = self.name { return bundle.metadata.name == name }
            return bundle.spec.signerName == self.signerName && selector?.matches(bundle.metadata.labels) == true
        }
        guard !selected.isEmpty || self.optional == true else {
            throw OperationError(
                self.name.map {
                    "while getting ClusterTrustBundle: clustertrustbundle.certificates.k8s.io \"\($0)\" not found"
                }
                    ?? "combination of signerName and labelSelector matched zero ClusterTrustBundles"
            )
        }
        return Set(selected.flatMap(\.anchors)).sorted().joined()
    }
}

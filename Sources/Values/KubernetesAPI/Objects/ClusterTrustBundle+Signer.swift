extension CertificatesV1.ClusterTrustBundle {
    /// The signer whose bundle holds the CA of the API server's serving certificate.
    package static let servingSigner = "kubernetes.io/kube-apiserver-serving"

    /// True for a bundle of that signer, which a controller publishes and keeps up to date.
    package var isOfServingSigner: Bool { self.spec.signerName == Self.servingSigner }
}

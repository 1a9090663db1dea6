extension CertificatesV1.ClusterTrustBundle {
    /// The signer whose bundle holds the CA of the API server's serving certificate.
    package static let servingSigner = "kubernetes.io/kube-apiserver-serving"
}

internal import APIServer
internal import ArgumentParser
internal import Transport

/// The kube-apiserver flags for connecting to kubelets, for logs, `exec` and the node proxy.
struct APIServerKubeletFlags: ParsableArguments {
    @Option(help: "Client certificate for kubelets (PEM).") var kubeletClientCertificate: String?
    @Option(help: "Private key for --kubelet-client-certificate.") var kubeletClientKey: String?
    @Option(help: "CA bundle for verifying kubelets' certificates; by default any is accepted.")
    var kubeletCertificateAuthority: String?

    func apply(to configuration: inout APIServer.Configuration, _ files: CertificateFiles) throws {
        var tls = TLSClientConfiguration(trust: .anyone)
        if let path = self.kubeletCertificateAuthority {
            tls.trust = .authorities(pem: try RequiredFile.read(path, flag: "--kubelet-certificate-authority"))
        }
        if self.kubeletClientCertificate != nil || self.kubeletClientKey != nil {
            tls.certificate = try files.certificate(
                (self.kubeletClientCertificate, "--kubelet-client-certificate"),
                key: (self.kubeletClientKey, "--kubelet-client-key")
            )
        }
        configuration.kubeletClient = tls
    }
}

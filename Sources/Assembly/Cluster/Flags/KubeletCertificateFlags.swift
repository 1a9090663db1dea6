package import ArgumentParser
package import Kubelet
package import Transport

/// The kubelet flags for its client and serving certificates.
package struct KubeletCertificateFlags: ParsableArguments {
    /// The path of the kubeconfig for TLS bootstrapping, if one was given.
    @Option(help: "Kubeconfig with a bootstrap token, used to get a new node's kubeconfig and certificate.")
    package var bootstrapKubeconfig: String?
    @Option(defaultAsFlag: true, help: "Rotate the client certificate before it expires.")
    var rotateCertificates: Bool?
    @Option(
        defaultAsFlag: true,
        help: "Request the serving certificate from the API server and rotate it before it expires."
    )
    var rotateServerCertificates: Bool?
    @Option(help: "Certificate directory; by default pki in --root-dir.") var certDir: String?
    @Option(help: "Serving certificate (PEM); by default a self-signed one.") var tlsCertFile: String?
    @Option(help: "Private key for --tls-cert-file.") var tlsPrivateKeyFile: String?
    /// The path of the client CA bundle, if one was given.
    @Option(help: "CA bundle for verifying client certificates (PEM).") package var clientCaFile: String?

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    func apply(to configuration: inout Kubelet.Configuration) throws {
        configuration.certificateDirectory = self.certDir ?? "\(configuration.rootDirectory)/pki"
        configuration.requestsServerCertificate = self.rotateServerCertificates ?? false
        if self.clientCaFile != nil {
            configuration.clientCAPEM = try RequiredFile.read(self.clientCaFile, flag: "--client-ca-file")
        }
    }

    /// The serving certificate; nil where the kubelet gets one by itself.
    package func servingCertificate(_ files: CertificateFiles) throws -> RenewableCertificate? {
        guard self.tlsCertFile != nil || self.tlsPrivateKeyFile != nil else { return nil }
        return try files.certificate(
            (self.tlsCertFile, "--tls-cert-file"),
            key: (self.tlsPrivateKeyFile, "--tls-private-key-file")
        )
    }

    /// Returns the options with which the kubelet obtains and rotates its client certificate.
    package func credentials(kubeconfig: String, _ configuration: Kubelet.Configuration) -> KubeletCredentials.Options {
        var options = KubeletCredentials.Options(
            kubeconfigPath: kubeconfig,
            certificateDirectory: configuration.certificateDirectory ?? ""
        )
        options.bootstrapKubeconfigPath = self.bootstrapKubeconfig
        options.rotates = self.rotateCertificates ?? false
        return options
    }
}

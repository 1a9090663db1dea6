internal import ArgumentParser
internal import Core
internal import Identity
internal import KubernetesClient
internal import Supervision
internal import Transport

/// The flags for the `ComponentServer` of a scheduler or a controller manager that runs alone.
struct SecureServingFlags: ParsableArguments {
    @Option(help: "Listen address of /metrics and /healthz.") var bindAddress = "0.0.0.0"
    @Option(help: "Port of /metrics and /healthz, or 0; by default Kubernetes' own.") var securePort: UInt16?
    @Option(help: "Serving certificate (PEM); by default a self-signed one.") var tlsCertFile: String?
    @Option(help: "Private key for --tls-cert-file.") var tlsPrivateKeyFile: String?
    @Option(help: "CA bundle for client certificates; without it clients need a token.") var clientCaFile: String?

    /// Returns the server's address and TLS configuration; nil if it is turned off.
    func place(
        standardPort: Int,
        files: CertificateFiles
    ) throws -> (address: HTTPEndpoint, tls: TLSServerConfiguration)? {
        guard self.securePort != 0 else { return nil }
        guard IPAddress(self.bindAddress) != nil else {
            throw ValidationError("--bind-address \(self.bindAddress) is not an IP address")
        }
        let authority = try self.clientCaFile.map { try RequiredFile.read($0, flag: "--client-ca-file") }
        let tls = TLSServerConfiguration(
            certificate: try self.certificate(files),
            clientCAPEM: authority,
            clientCertificates: authority == nil ? .none : .optional
        )
        return (.tcp(host: self.bindAddress, port: self.securePort.map { Int($0) } ?? standardPort), tls)
    }

    private func certificate(_ files: CertificateFiles) throws -> RenewableCertificate {
        guard self.tlsCertFile == nil, self.tlsPrivateKeyFile == nil else {
            return try files.certificate(
                (self.tlsCertFile, "--tls-cert-file"),
                key: (self.tlsPrivateKeyFile, "--tls-private-key-file")
            )
        }
        return RenewableCertificate(try KeyPair.selfSigned())
    }
}

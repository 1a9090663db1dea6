internal import ArgumentParser
internal import Transport

/// etcd's flags for the certificate that clients see.
struct StoreTLSFlags: ParsableArguments {
    @Option(help: "Serving certificate (PEM).") var certFile: String?
    @Option(help: "Private key for --cert-file.") var keyFile: String?
    @Option(help: "CA bundle for verifying client certificates (PEM).") var trustedCaFile: String?
    @Flag(help: "Refuse clients without a certificate.") var clientCertAuth = false

    func server(isNeeded: Bool, _ files: CertificateFiles) throws -> TLSServerConfiguration? {
        guard isNeeded else { return nil }
        return TLSServerConfiguration(
            certificate: try files.certificate((self.certFile, "--cert-file"), key: (self.keyFile, "--key-file")),
            clientCAPEM: try self.trustedCaFile.map { try RequiredFile.read($0, flag: "--trusted-ca-file") },
            clientCertificates: self.clientCertAuth ? .required : .optional
        )
    }
}

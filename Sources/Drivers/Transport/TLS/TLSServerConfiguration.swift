/// A server's certificate and client certificate policy. Pass a new one to `HTTPServer.reload(tls:)` when the
/// underlying files change.
package struct TLSServerConfiguration: Sendable {
    /// The client certificate policy: required, optional or not requested.
    package enum ClientCertificates: Hashable, Sendable {
        /// No client certificate is requested.
        case none
        /// A client certificate is requested but not verified: the handler must verify its issuer.
        case unverified
        /// A client certificate is requested, and verified if it is presented.
        case optional
        /// A valid client certificate is required.
        case required
    }

    /// Certificate chain, PEM, leaf first.
    package var certificateChainPEM: String
    /// The leaf's private key, PEM.
    package var privateKeyPEM: String
    /// A certificate that is renewed while the server runs. It takes precedence over `certificateChainPEM`.
    package var certificate: RenewableCertificate?
    /// The client CA bundle, as PEM text.
    package var clientCAPEM: String?
    /// The client certificate policy.
    package var clientCertificates: ClientCertificates
    /// True to accept TLS 1.2 as well, for clients without TLS 1.3.
    package var allowsTLS12 = false

    /// A configuration.
    package init(
        certificateChainPEM: String,
        privateKeyPEM: String,
        clientCAPEM: String? = nil,
        clientCertificates: ClientCertificates = .none
    ) {
        self.certificateChainPEM = certificateChainPEM
        self.privateKeyPEM = privateKeyPEM
        self.clientCAPEM = clientCAPEM
        self.clientCertificates = clientCertificates
    }

    /// A configuration with a certificate that is renewed while the server runs.
    package init(
        certificate: RenewableCertificate,
        clientCAPEM: String? = nil,
        clientCertificates: ClientCertificates = .none
    ) {
        let (chain, key) = certificate.current
        self.init(
            certificateChainPEM: chain,
            privateKeyPEM: key,
            clientCAPEM: clientCAPEM,
            clientCertificates: clientCertificates
        )
        self.certificate = certificate
    }
}

/// A client's TLS configuration: trusted CAs and client certificate.
package struct TLSClientConfiguration: Sendable {
    /// The CAs that may have issued the server's certificate.
    package enum Trust: Sendable {
        /// The operating system's CAs.
        case system
        /// The operating system's CAs and those in a PEM bundle.
        case systemAnd(pem: String)
        /// Only the CAs in a PEM bundle.
        case authorities(pem: String)
        /// No verification, at the operator's request (`insecure-skip-tls-verify`).
        case anyone
    }

    /// The trust roots for verifying the server.
    package var trust: Trust
    /// The client's own certificate chain, PEM, leaf first.
    package var certificateChainPEM: String?
    /// The key of that certificate, PEM.
    package var privateKeyPEM: String?
    /// A certificate that is renewed while the client lives. It takes precedence over `certificateChainPEM`.
    package var certificate: RenewableCertificate?
    /// The name the server's certificate must bear, if it is not the endpoint's host.
    package var serverName: String?

    /// A configuration.
    package init(
        trust: Trust = .system,
        certificateChainPEM: String? = nil,
        privateKeyPEM: String? = nil,
        serverName: String? = nil
    ) {
        self.trust = trust
        self.certificateChainPEM = certificateChainPEM
        self.privateKeyPEM = privateKeyPEM
        self.serverName = serverName
    }
}

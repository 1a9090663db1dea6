package import Core
package import Identity
package import Transport

extension CertificateAuthority {
    /// The configuration of a server at 127.0.0.1 with a new certificate, whose client CA is this one.
    package func serverTLS(
        _ name: String,
        clients: TLSServerConfiguration.ClientCertificates,
        now: Instant = SystemWallClock().now()
    ) throws -> TLSServerConfiguration {
        let profile = CertificateProfile(commonName: name, ipAddresses: ["127.0.0.1"], usages: [.server])
        let pair = try self.issue(profile, now: now)
        return TLSServerConfiguration(
            certificateChainPEM: pair.certificatePEM,
            privateKeyPEM: pair.privateKeyPEM,
            clientCAPEM: self.certificatePEM,
            clientCertificates: clients
        )
    }

    /// The configuration of a client that trusts this CA, with a new certificate unless `user` is nil.
    package func clientTLS(
        _ user: String?,
        groups: [String] = [],
        now: Instant = SystemWallClock().now()
    ) throws -> TLSClientConfiguration {
        let profile = user.map { CertificateProfile(commonName: $0, organizations: groups, usages: [.client]) }
        return self.clientTLS(showing: try profile.map { try self.issue($0, now: now) })
    }

    /// The configuration of a client that trusts this CA, with a certificate of any issuer.
    package func clientTLS(showing pair: KeyPair?) -> TLSClientConfiguration {
        TLSClientConfiguration(
            trust: .authorities(pem: self.certificatePEM),
            certificateChainPEM: pair?.certificatePEM,
            privateKeyPEM: pair?.privateKeyPEM
        )
    }
}

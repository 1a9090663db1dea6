package import Core
internal import SwiftASN1
internal import X509

/// Tells whether a client's certificate was issued by one of some authorities and may be used now.
///
/// TLS proves that the client holds the certificate's key; who vouches for it is checked here, so that a stranger gets
/// an answer that says so instead of a broken connection, as Kubernetes' API server does.
package struct ClientCertificateVerifier: Sendable {
    private let authorities: [Certificate]
    private let vouched = VouchedCertificates()

    /// - Parameter authoritiesPEM: the certificates of the authorities that vouch for clients.
    package init(authoritiesPEM: String) throws(IdentityError) {
        do {
            self.authorities = try PEMDocument.parseMultiple(pemString: authoritiesPEM).map {
                try Certificate(pemDocument: $0)
            }
        } catch {
            throw IdentityError(.invalidCertificate, "read the authorities of clients", cause: error)
        }
        guard !self.authorities.isEmpty else {
            throw IdentityError(.invalidCertificate, "read the authorities of clients: no certificate")
        }
    }

    /// Verifies a client certificate and returns its identity; nil if it is untrusted, not valid at this time, or not
    /// for client authentication.
    package func verify(der: [UInt8], at now: Instant) -> PeerCertificate? {
        guard let vouched = self.vouched.find(der: der) ?? self.vouchedFor(der: der) else { return nil }
        let peer = vouched.holder
        guard peer.isValid(at: now), peer.allowsClient else { return nil }
        return vouched.authorities.contains { $0.contains(now) } ? peer : nil
    }

    /// The parsed certificate, if one of the CAs signed it.
    private func vouchedFor(der: [UInt8]) -> VouchedCertificates.Entry? {
        guard let certificate = try? Certificate(derEncoded: der), let peer = try? PeerCertificate(der: der) else {
            return nil
        }
        let authorities = self.authorities.filter { authority in
            authority.subject == certificate.issuer
                && authority.publicKey.isValidSignature(certificate.signature, for: certificate)
        }
        guard !authorities.isEmpty else { return nil }
        let times = authorities.map { authority in
            let start = Instant(secondsOf: authority.notValidBefore)
            return start...max(start, Instant(secondsOf: authority.notValidAfter))
        }
        let entry = VouchedCertificates.Entry(holder: peer, authorities: times)
        self.vouched.remember(entry, der: der)
        return entry
    }
}

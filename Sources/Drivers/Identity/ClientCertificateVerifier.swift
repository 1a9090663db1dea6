package import Core
internal import SwiftASN1
internal import Synchronization
internal import X509

/// Checks that a client certificate was issued by a trusted CA and is currently valid.
///
/// TLS proves only that the client holds the certificate's key. The issuer is checked here, so that an untrusted client
/// gets an error response instead of a broken connection, as with the Kubernetes API server.
package struct ClientCertificateVerifier: Sendable {
    private let authorities: [Certificate]
    private let vouched = VouchedCertificates()

    /// - Parameter authoritiesPEM: the client CA bundle.
    package init(authoritiesPEM: String) throws(IdentityError) {
        do {
            self.authorities = try PEMDocument.parseMultiple(pemString: authoritiesPEM).map {
                try Certificate(pemDocument: $0)
            }
        } catch {
            throw IdentityError(.invalidCertificate, "read the client CA bundle", cause: error)
        }
        guard !self.authorities.isEmpty else {
            throw IdentityError(.invalidCertificate, "read the client CA bundle: no certificate")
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

extension ClientCertificateVerifier {
    /// A cache of the certificates whose signatures were verified. A client presents the same one with every request,
    /// and checking a signature costs more than answering most requests.
    final class VouchedCertificates: Sendable {
        /// A certificate and the validity periods of the CAs that signed it.
        struct Entry: Sendable {
            var holder: PeerCertificate
            var authorities: [ClosedRange<Instant>]
        }

        /// The cache's capacity. A full cache is emptied, and certificates are verified again on their next use.
        private static let countMax = 4096

        private let known = Mutex<[[UInt8]: Entry]>([:])

        func find(der: [UInt8]) -> Entry? {
            self.known.withLock { $0[der] }
        }

        func remember(_ entry: Entry, der: [UInt8]) {
            self.known.withLock { known in
                if known.count >= Self.countMax { known.removeAll() }
                known[der] = entry
            }
        }
    }
}

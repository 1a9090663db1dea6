package import Core

/// A reason to reissue a certificate.
package enum CertificateFlaw: String, Hashable, Sendable {
    case missing = "a file is missing"
    case unreadable = "a file is unreadable, or the key does not match the certificate"
    case otherNames = "its subject or SANs no longer match the node"
    case otherAuthority = "its CA was replaced"
    case notYetValid = "it is not valid yet"
    /// At most a third of its validity period is left.
    case endsSoon = "it expires soon"
    /// A certificate issued now would expire earlier than this one.
    case endsTooLate = "it was issued while the clock was ahead"
}

extension CertificateAuthority {
    private static let clockSkewMax = Duration.seconds(86_400)

    /// The reason to reissue a certificate that this CA issued for a profile; nil while it is good.
    package func flaw(of pair: KeyPair?, for profile: CertificateProfile, at now: Instant) -> CertificateFlaw? {
        guard let pair else { return .missing }
        guard let peer = pair.certificate else { return .unreadable }
        guard peer.commonName == profile.commonName, peer.organizations == profile.organizations,
            Set(peer.dnsNames) == Set(profile.dnsNames), Set(peer.ipAddresses) == Set(profile.ipAddresses)
        else { return .otherNames }
        guard let own = try? X509Certificate(pem: self.certificatePEM), peer.issuer.der == own.subject.der,
            peer.isSigned(by: own)
        else { return .otherAuthority }
        if now < peer.notBefore { return .notYetValid }
        let rest = peer.notAfter - now
        if rest <= profile.validity / 3 { return .endsSoon }
        return rest > profile.validity + Self.clockSkewMax ? .endsTooLate : nil
    }
}

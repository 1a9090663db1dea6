internal import Core
internal import Identity

/// The rules for when to rotate a certificate. Pure.
enum CertificateRotation {
    /// Seven to nine tenths into its life, where `random`, from 0 to 1, says, so that the nodes of a cluster that was
    /// made in one go do not all come at once.
    static func deadline(of certificate: PeerCertificate, random: Double) -> Instant {
        let life = certificate.notAfter - certificate.notBefore
        return certificate.notBefore + life * (0.7 * (1 + 0.3 * random))
    }

    /// True if a certificate's identity matches the current profile.
    static func matches(_ certificate: PeerCertificate, _ profile: CertificateProfile) -> Bool {
        certificate.commonName == profile.commonName
            && certificate.organizations.sorted() == profile.organizations.sorted()
            && Set(profile.dnsNames).isSubset(of: certificate.dnsNames)
            && Set(profile.ipAddresses).isSubset(of: certificate.ipAddresses)
    }
}

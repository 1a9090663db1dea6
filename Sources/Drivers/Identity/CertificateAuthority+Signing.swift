package import Core
internal import Crypto
internal import FoundationEssentials
internal import SwiftASN1
internal import X509

extension CertificateAuthority {
    /// Signs a certificate for a CSR's key, subject and SANs, and returns it as PEM text.
    /// - Parameters:
    ///   - usages: what the certificate may be used for.
    ///   - validity: how long it is valid for; it never expires later than the CA's certificate.
    package func sign(
        _ request: CertificateRequest,
        usages: Set<CertificateProfile.Usage>,
        now: Instant,
        validity: Duration,
        backdate: Duration = .seconds(300)
    ) throws(IdentityError) -> String {
        do {
            let extended = usages.sorted { $0.rawValue < $1.rawValue }.map { usage -> ExtendedKeyUsage.Usage in
                usage == .server ? .serverAuth : .clientAuth
            }
            let names = try request.request.names.der.map {
                let value = Certificate.Extension(
                    oid: .X509ExtensionID.subjectAlternativeName,
                    critical: false,
                    value: $0
                )
                return try SubjectAlternativeNames(value)
            }
            let extensions = try Certificate.Extensions {
                Critical(BasicConstraints.notCertificateAuthority)
                Critical(KeyUsage(digitalSignature: true, keyEncipherment: true))
                try ExtendedKeyUsage(extended)
                AuthorityKeyIdentifier(keyIdentifier: self.identifier.keyIdentifier)
                if let names { names }
            }
            let certificate = try Certificate(
                version: .v3,
                serialNumber: Certificate.SerialNumber(),
                publicKey: Certificate.PublicKey(derEncoded: request.request.publicKey.der),
                notValidBefore: (now - backdate).date,
                notValidAfter: min((now + validity).date, self.issuer.notValidAfter),
                issuer: self.issuer.subject,
                subject: DistinguishedName(derEncoded: DER.parse(request.request.subject.der)),
                extensions: extensions,
                issuerPrivateKey: self.signingKey
            )
            return try certificate.serializeAsPEM().pemString + "\n"
        } catch let error as IdentityError {
            throw error
        } catch {
            throw IdentityError(.invalidCertificate, "sign a certificate for \(request.commonName)", cause: error)
        }
    }
}

package import Core
internal import Crypto
internal import FoundationEssentials
internal import SwiftASN1
internal import X509

/// A CA that issues certificates for ECDSA P-256 keys. It holds the CA's private key: pass only `certificatePEM` to
/// code that must not have the key.
package final class CertificateAuthority: Sendable {
    /// The CA bundle that peers trust: this CA's certificate, then others, such as those of its parent CAs.
    package let certificatePEM: String
    /// The CA's private key. Whoever has it can impersonate anyone in the cluster.
    package let privateKeyPEM: String
    let issuer: Certificate
    let signingKey: Certificate.PrivateKey
    private let others: [Certificate]

    /// Creates a CA with a new key, valid for ten years by default.
    package convenience init(
        commonName: String,
        now: Instant,
        validity: Duration = .seconds(10 * 365 * 86_400)
    ) throws(IdentityError) {
        try self.init(commonName: commonName, from: now - .seconds(300), to: now + validity)
    }

    /// Creates a CA whose certificate is valid from `start` to `end`.
    /// - Parameter privateKeyPEM: the key of a CA whose certificate was lost; nil for a new key.
    package convenience init(
        commonName: String,
        privateKeyPEM: String? = nil,
        from start: Instant,
        to end: Instant
    ) throws(IdentityError) {
        do {
            let name = try DistinguishedName { CommonName(commonName) }
            let key =
                try privateKeyPEM.map { try Certificate.PrivateKey(pemEncoded: $0) }
                ?? Certificate.PrivateKey(P256.Signing.PrivateKey())
            try self.init(
                name: name,
                key: key,
                identifier: SubjectKeyIdentifier(hash: key.publicKey),
                from: start,
                to: end,
                others: []
            )
        } catch {
            throw IdentityError(.invalidName, "create the certificate authority \(commonName)", cause: error)
        }
    }

    /// Returns this CA with a new validity period. Its key and name are kept, so issued certificates stay valid.
    package func renewed(from start: Instant, to end: Instant) throws(IdentityError) -> CertificateAuthority {
        do {
            return try CertificateAuthority(
                name: self.issuer.subject,
                key: self.signingKey,
                identifier: self.identifier,
                from: start,
                to: end,
                others: self.others
            )
        } catch {
            throw IdentityError(.invalidName, "renew the certificate authority \(self.issuer.subject)", cause: error)
        }
    }

    private init(
        name: DistinguishedName,
        key: Certificate.PrivateKey,
        identifier: SubjectKeyIdentifier,
        from start: Instant,
        to end: Instant,
        others: [Certificate]
    ) throws {
        let extensions = try Certificate.Extensions {
            Critical(BasicConstraints.isCertificateAuthority(maxPathLength: nil))
            Critical(KeyUsage(digitalSignature: true, keyCertSign: true, cRLSign: true))
            identifier
        }
        let certificate = try Certificate(
            version: .v3,
            serialNumber: Certificate.SerialNumber(),
            publicKey: key.publicKey,
            notValidBefore: start.date,
            notValidAfter: end.date,
            issuer: name,
            subject: name,
            extensions: extensions,
            issuerPrivateKey: key
        )
        self.issuer = certificate
        self.signingKey = key
        self.others = others
        self.certificatePEM = try ([certificate] + others).map { try $0.serializeAsPEM().pemString + "\n" }.joined()
        self.privateKeyPEM = try key.serializeAsPEM().pemString + "\n"
    }

    /// The authority key identifier for issued certificates: the CA's own subject key identifier, however that was
    /// derived.
    var identifier: SubjectKeyIdentifier {
        (try? self.issuer.extensions.subjectKeyIdentifier) ?? SubjectKeyIdentifier(hash: self.issuer.publicKey)
    }

    /// True for an intermediate CA, which cannot renew itself.
    package var isIntermediate: Bool { self.issuer.issuer != self.issuer.subject }

    /// True if `certificatePEM` includes a self-signed root CA: TLS accepts no other trust anchor.
    package var hasRoot: Bool { ([self.issuer] + self.others).contains { $0.issuer == $0.subject } }

    /// The first moment at which the CA's certificate is valid.
    package var notBefore: Instant { Instant(secondsOf: self.issuer.notValidBefore) }

    /// The last moment at which the CA's certificate is valid.
    package var notAfter: Instant { Instant(secondsOf: self.issuer.notValidAfter) }

    /// Loads a CA from PEM text, and checks that the key matches the certificate.
    package init(certificatePEM: String, privateKeyPEM: String) throws(IdentityError) {
        do {
            let certificates = try PEMDocument.parseMultiple(pemString: certificatePEM).map {
                try Certificate(pemDocument: $0)
            }
            guard let own = certificates.first else {
                throw IdentityError(.invalidCertificate, "read the certificate authority's certificate: no PEM block")
            }
            self.issuer = own
            self.others = Array(certificates.dropFirst())
        } catch let error as IdentityError {
            throw error
        } catch {
            throw IdentityError(.invalidCertificate, "read the certificate authority's certificate", cause: error)
        }
        do {
            self.signingKey = try Certificate.PrivateKey(pemEncoded: privateKeyPEM)
        } catch {
            throw IdentityError(.invalidKey, "read the certificate authority's key", cause: error)
        }
        guard self.signingKey.publicKey == self.issuer.publicKey else {
            throw IdentityError(.invalidKey, "read the certificate authority: the key does not match the certificate")
        }
        self.certificatePEM = certificatePEM
        self.privateKeyPEM = privateKeyPEM
    }

    /// Makes a new key and issues a certificate for it.
    package func issue(_ profile: CertificateProfile, now: Instant) throws(IdentityError) -> KeyPair {
        let key = P256.Signing.PrivateKey()
        do {
            let certificate = try Certificate(
                version: .v3,
                serialNumber: Certificate.SerialNumber(),
                publicKey: Certificate.PublicKey(key.publicKey),
                notValidBefore: (now - profile.backdate).date,
                notValidAfter: (now + profile.validity).date,
                issuer: self.issuer.subject,
                subject: try profile.subject,
                extensions: try self.extensions(for: profile),
                issuerPrivateKey: self.signingKey
            )
            return KeyPair(
                certificatePEM: try certificate.serializeAsPEM().pemString + "\n",
                privateKeyPEM: PrivateKeyPEM.text(key)
            )
        } catch let error as IdentityError {
            throw error
        } catch {
            throw IdentityError(.invalidName, "issue a certificate for \(profile.commonName)", cause: error)
        }
    }

    private func extensions(for profile: CertificateProfile) throws -> Certificate.Extensions {
        let names = try profile.generalNames
        // Sorted, so that the same profile always gives the same extension.
        let usages = profile.usages.sorted { $0.rawValue < $1.rawValue }.map(\.extendedKeyUsage)
        return try Certificate.Extensions {
            Critical(BasicConstraints.notCertificateAuthority)
            Critical(KeyUsage(digitalSignature: true))
            try ExtendedKeyUsage(usages)
            AuthorityKeyIdentifier(keyIdentifier: self.identifier.keyIdentifier)
            if !names.isEmpty {
                SubjectAlternativeNames(names)
            }
        }
    }
}

extension CertificateProfile.Usage {
    fileprivate var extendedKeyUsage: ExtendedKeyUsage.Usage {
        switch self {
        case .server: .serverAuth
        case .client: .clientAuth
        }
    }
}

extension CertificateAuthority {
    /// Encodes ECDSA P-256 private keys in SEC 1 format (RFC 5915), as kubeadm does. Some clients, such as fabric8 for
    /// Java, assume that a PKCS #8 key is RSA.
    enum PrivateKeyPEM {
        /// The DER prefix before the private key: a SEQUENCE of the version, 1, and a 32-byte OCTET STRING.
        private static let head: [UInt8] = [0x30, 0x77, 0x02, 0x01, 0x01, 0x04, 0x20]
        /// The DER bytes between the private and the public key: the curve's OID and the header of a 65-byte string.
        private static let middle: [UInt8] = [
            0xa0, 0x0a, 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07, 0xa1, 0x44, 0x03, 0x42, 0x00,
        ]

        static func text(_ key: P256.Signing.PrivateKey) -> String {
            let bytes = Self.head + key.rawRepresentation + Self.middle + key.publicKey.x963Representation
            return PEMDocument(type: "EC PRIVATE KEY", derBytes: bytes).pemString + "\n"
        }
    }
}

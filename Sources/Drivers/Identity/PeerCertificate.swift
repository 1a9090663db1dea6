package import Core
internal import Crypto
internal import SwiftASN1
internal import X509

/// The identity in a peer's certificate. This type does not verify the chain, signature or validity period: TLS does.
package struct PeerCertificate: Hashable, Sendable {
    /// The subject's common name: the user's name. Empty when the subject has none.
    package let commonName: String
    /// The subject's organizations, in order: the user's groups.
    package let organizations: [String]
    /// The values of the subject's attribute 1.3.6.1.4.1.57683.2: the user's UID. One that is no string is empty.
    package let userUIDs: [String]
    /// The DNS names that the certificate is valid for.
    package let dnsNames: [String]
    /// The IP addresses that the certificate is valid for.
    package let ipAddresses: [String]
    /// The first moment of validity.
    package let notBefore: Instant
    /// The last moment of validity.
    package let notAfter: Instant
    /// True if it may be used for client authentication.
    package let allowsClient: Bool
    /// True if it may be used for server authentication.
    package let allowsServer: Bool
    /// The SHA-256 digest of its DER encoding, in hexadecimal.
    package let fingerprint: String

    /// Reads DER bytes, as TLS hands them over.
    package init(der: [UInt8]) throws(IdentityError) {
        do {
            try self.init(Certificate(derEncoded: der))
        } catch {
            throw IdentityError(.invalidCertificate, "read a certificate", cause: error)
        }
    }

    /// Reads the first (leaf) certificate of a PEM text.
    package init(pem: String) throws(IdentityError) {
        do {
            guard let document = try PEMDocument.parseMultiple(pemString: pem).first else {
                throw IdentityError(.invalidCertificate, "read a certificate: no PEM block")
            }
            try self.init(Certificate(pemDocument: document))
        } catch let error as IdentityError {
            throw error
        } catch {
            throw IdentityError(.invalidCertificate, "read a certificate", cause: error)
        }
    }

    /// True if the certificate is within its validity period at `now`.
    package func isValid(at now: Instant) -> Bool {
        self.notBefore <= now && now <= self.notAfter
    }

    private init(_ certificate: Certificate) throws {
        var commonName = ""
        var organizations: [String] = []
        var userUIDs: [String] = []
        for attribute in certificate.subject.flatMap({ $0 }) {
            if attribute.type == .RDNAttributeType.commonName {
                commonName = attribute.value.description
            } else if attribute.type == .RDNAttributeType.organizationName {
                organizations.append(attribute.value.description)
            } else if attribute.type == [1, 3, 6, 1, 4, 1, 57683, 2] {
                userUIDs.append(String(attribute.value) ?? "")
            }
        }
        var der = DER.Serializer()
        try der.serialize(certificate)
        self.fingerprint = Hexadecimal.encode(SHA256.hash(data: der.serializedBytes))
        self.commonName = commonName
        self.organizations = organizations
        self.userUIDs = userUIDs
        var dnsNames: [String] = []
        var ipAddresses: [String] = []
        for name in try certificate.extensions.subjectAlternativeNames ?? SubjectAlternativeNames() {
            if case .dnsName(let text) = name { dnsNames.append(text) }
            if case .ipAddress(let octets) = name, let address = IPAddress(bytes: Array(octets.bytes)) {
                ipAddresses.append(address.description)
            }
        }
        self.dnsNames = dnsNames
        self.ipAddresses = ipAddresses
        self.notBefore = Instant(secondsOf: certificate.notValidBefore)
        self.notAfter = Instant(secondsOf: certificate.notValidAfter)
        // Without the extension a certificate may be used for anything (RFC 5280 §4.2.1.12).
        let usages = try certificate.extensions.extendedKeyUsage
        self.allowsClient = usages.map { $0.contains(.clientAuth) || $0.contains(.any) } ?? true
        self.allowsServer = usages.map { $0.contains(.serverAuth) || $0.contains(.any) } ?? true
    }
}

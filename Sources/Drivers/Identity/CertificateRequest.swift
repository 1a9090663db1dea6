internal import Core
internal import Crypto
internal import SwiftASN1
internal import X509

/// A certificate signing request (PKCS #10): a subject and SANs, with a signature that proves possession of the key.
package struct CertificateRequest: Sendable {
    /// The subject's common name.
    package let commonName: String
    /// The subject's organizations, in order.
    package let organizations: [String]
    /// The DNS names that are asked for.
    package let dnsNames: [String]
    /// The IP addresses that are asked for.
    package let ipAddresses: [String]
    /// The email addresses that are asked for.
    package private(set) var emailAddresses: [String] = []
    /// The URIs that are asked for.
    package private(set) var uris: [String] = []
    /// True if SANs of other types (email addresses, URIs) are requested.
    package let hasOtherNames: Bool
    let request: CertificateSigningRequest

    /// Reads PEM text, and checks that the request is signed by its own key.
    package init(pem: String) throws(IdentityError) {
        do {
            let request = try CertificateSigningRequest(pemEncoded: pem)
            guard request.publicKey.isValidSignature(request.signature, for: request) else {
                throw IdentityError(.wrongSignature, "read a CSR: invalid signature")
            }
            var commonName = ""
            var organizations: [String] = []
            for attribute in request.subject.flatMap({ $0 }) {
                if attribute.type == .RDNAttributeType.commonName { commonName = attribute.value.description }
                if attribute.type == .RDNAttributeType.organizationName {
                    organizations.append(attribute.value.description)
                }
            }
            var dnsNames: [String] = []
            var ipAddresses: [String] = []
            var hasOtherNames = false
            let extensions = try request.attributes.extensionRequest?.extensions
            for name in try extensions?.subjectAlternativeNames ?? SubjectAlternativeNames() {
                switch name {
                case .dnsName(let text): dnsNames.append(text)
                case .ipAddress(let octets):
                    if let address = IPAddress(bytes: Array(octets.bytes)) { ipAddresses.append(address.description) }
                default: hasOtherNames = true
                }
                if case .rfc822Name(let text) = name { self.emailAddresses.append(text) }
                if case .uniformResourceIdentifier(let text) = name { self.uris.append(text) }
            }
            self.commonName = commonName
            self.organizations = organizations
            self.dnsNames = dnsNames
            self.ipAddresses = ipAddresses
            self.hasOtherNames = hasOtherNames
            self.request = request
        } catch let error as IdentityError {
            throw error
        } catch {
            throw IdentityError(.invalidCertificate, "read a CSR", cause: error)
        }
    }

    /// The subject's values of the X.520 attribute type 2.5.4.`number`, in order.
    package func subjectValues(ofType number: UInt) -> [String] {
        self.request.subject.flatMap { $0 }.filter { $0.type == [2, 5, 4, number] }.map(\.value.description)
    }
}

package import Certificates

/// A certificate signing request (PKCS #10): a subject and SANs, with a signature that proves possession of the key.
package struct CertificateRequest: Sendable {
    let request: X509Request

    /// Reads PEM text, and checks that the request is signed by its own key.
    package init(pem: String) throws(CertificateError) { self.request = try X509Request(pem: pem) }

    /// The subject's common name.
    package var commonName: String { self.request.subject.commonName }
    /// The subject's organizations, in order.
    package var organizations: [String] { self.request.subject.organizations }
    /// The DNS names that are asked for.
    package var dnsNames: [String] { self.request.names.dnsNames }
    /// The IP addresses that are asked for.
    package var ipAddresses: [String] { self.request.names.ipAddresses.map(\.description) }
    /// The email addresses that are asked for.
    package var emailAddresses: [String] { self.request.names.emailAddresses }
    /// The URIs that are asked for.
    package var uris: [String] { self.request.names.uris }
    /// True if SANs other than DNS names and IP addresses are asked for.
    package var hasOtherNames: Bool { self.request.names.hasOthers || !(self.emailAddresses + self.uris).isEmpty }

    /// The subject's values of the X.520 attribute type 2.5.4.`number`, in order.
    package func subjectValues(ofType number: UInt) -> [String] { self.request.subject.values(ofType: number) }
}

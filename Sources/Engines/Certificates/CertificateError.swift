/// The reason why a certificate cannot be read or is not trusted.
package struct CertificateError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The kinds of failure, which have different remedies.
    package enum Code: Sendable {
        /// The bytes are no valid certificate, request or bundle.
        case malformed
        /// A signature is wrong, or of a kind that is not accepted.
        case badSignature
        /// No path leads to a trusted certificate.
        case unknownAuthority
        /// A certificate has expired, or is not valid yet.
        case outsideValidity
        /// The certificate is for other hosts.
        case wrongHost
        /// An extension forbids this use.
        case notPermitted
    }

    package let code: Code
    /// The reason in the words of Go's `crypto/x509`, which users know from Kubernetes and search for.
    package let reason: String
    /// The names of the failing certificate's subject and issuer; nil if it could not be read.
    package let culprit: String?

    package var description: String { self.reason + (self.culprit.map { " (\($0))" } ?? "") }

    init(_ code: Code, _ reason: String, in certificate: X509Certificate? = nil) {
        self.code = code
        self.reason = "x509: \(reason)"
        self.culprit = certificate.map { "subject \($0.subject), issuer \($0.issuer)" }
    }

    /// Returns the error for a field that does not have its ASN.1 structure.
    static func malformed(_ field: String) -> CertificateError { CertificateError(.malformed, "malformed \(field)") }
}

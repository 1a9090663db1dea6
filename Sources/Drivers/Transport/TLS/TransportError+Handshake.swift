internal import NIOSSL

extension TransportError {
    /// A cause of a failed TLS handshake that the operator of the server or client can fix.
    package enum HandshakeProblem: Sendable {
        /// The server answers in plain text.
        case plainText
        /// Its certificate is of no trusted authority, has lapsed, or is for another name.
        case untrustedCertificate
    }

    /// Nil for every other failure.
    package var handshakeProblem: HandshakeProblem? {
        if self.cause as? NIOSSLExtraError == .failedToValidateHostname { return .untrustedCertificate }
        guard case .handshakeFailed(.sslError(let stack))? = self.cause as? NIOSSLError else { return nil }
        // BoringSSL's reasons have names only in its texts.
        let text = stack.map(\.description).joined(separator: " ")
        if text.contains("CERTIFICATE_VERIFY_FAILED") { return .untrustedCertificate }
        return text.contains("WRONG_VERSION_NUMBER") ? .plainText : nil
    }
}

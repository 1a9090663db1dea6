internal import NIOSSL

extension TransportError {
    /// A cause of a failed TLS handshake that the operator of the server or client can fix.
    package enum HandshakeProblem: Sendable {
        /// The server answers in plain text.
        case plainText
        /// The server's certificate is from an untrusted CA, has expired, or is for another name.
        case untrustedCertificate
    }

    /// The cause of a failed TLS handshake, if it is a known one; otherwise nil.
    package var handshakeProblem: HandshakeProblem? {
        if self.cause as? NIOSSLExtraError == .failedToValidateHostname { return .untrustedCertificate }
        guard case .handshakeFailed(.sslError(let stack))? = self.cause as? NIOSSLError else { return nil }
        // BoringSSL exposes the names of its reasons only in its error texts.
        let text = stack.map(\.description).joined(separator: " ")
        if text.contains("CERTIFICATE_VERIFY_FAILED") { return .untrustedCertificate }
        return text.contains("WRONG_VERSION_NUMBER") ? .plainText : nil
    }
}

package import Certificates
internal import NIOSSL

extension TransportError {
    /// A cause of a failed TLS handshake that the operator of the server or client can fix.
    package enum HandshakeProblem: Hashable, Sendable {
        /// The server answers in plain text.
        case plainText
        /// The server's certificate is not trusted.
        case untrustedCertificate(CertificateError)
    }

    /// The alerts that Go does not call by their names in RFC 8446 §6.
    private static let alertNames = [
        "certificate expired": "expired certificate", "certificate revoked": "revoked certificate",
        "certificate unknown": "unknown certificate", "unknown ca": "unknown certificate authority",
        "protocol version": "protocol version not supported",
    ]

    /// The cause of a failed TLS handshake, if it is a known one; otherwise nil.
    package var handshakeProblem: HandshakeProblem? {
        guard self.code != .badCredentials else { return nil }
        if let error = self.cause as? CertificateError { return .untrustedCertificate(error) }
        return self.libraryReason == "wrong version number" ? .plainText : nil
    }

    /// True if the server's certificate is not trusted.
    package var isDistrust: Bool { self.handshakeProblem != nil && self.handshakeProblem != .plainText }

    /// A failure of TLS in the wording of Go's clients; nil for any other failure.
    package var tlsFailure: String? {
        guard self.code != .badCredentials else { return nil }
        switch self.handshakeProblem {
        case .untrustedCertificate(let error)?: return "tls: failed to verify certificate: \(error)"
        case .plainText?: return "tls: first record does not look like a TLS handshake"
        case nil: break
        }
        guard let reason = self.libraryReason else { return nil }
        guard let alert = reason.cut(at: " alert ").tail else { return "tls: \(reason)" }
        return "remote error: tls: \(Self.alertNames[alert] ?? alert)"
    }

    /// The name of BoringSSL's reason, in words. The library exposes it only within its error texts.
    private var libraryReason: String? {
        var cause = self.cause
        if case .handshakeFailed(let inner)? = cause as? NIOSSLError { cause = inner }
        guard case .sslError(let stack)? = cause as? BoringSSLError,
            let rest = stack.first?.description.cut(at: "OPENSSL_internal:").tail
        else { return nil }
        return rest.cut(at: " ").head.lowercased().replacing("_", with: " ")
    }
}

internal import Synchronization

/// Decides whether a peer's certificate chain is trusted, with the verdicts of Go's `crypto/x509` and `crypto/tls`.
///
/// It remembers good chains, since a client presents the same one with each request, and checking a signature costs
/// more than answering most requests. State: `Mutex`.
package final class CertificateVerifier: Sendable {
    private struct Question: Hashable {
        let chain: [[UInt8]]
        let host: String?
    }

    private struct Memory {
        /// The paths that were found, which stay good for as long as all their certificates are valid.
        var paths: [Question: [X509Certificate]] = [:]
        var bytes = 0
    }

    /// The size of the chains at which all are forgotten.
    private static let rememberedBytesMax = 4 << 20
    /// Go's TLS refuses smaller keys as weak, and larger ones as too slow.
    private static let rsaBits = 1024...8192

    private let roots: CertificatePool
    private let purpose: X509Certificate.Purpose
    private let memory = Mutex(Memory())

    /// Creates a verifier of servers or of clients.
    package init(trusting roots: CertificatePool, for purpose: X509Certificate.Purpose) {
        self.roots = roots
        self.purpose = purpose
    }

    /// Creates a verifier of clients. Throws if the CA bundle has no readable certificate.
    package convenience init(clientAuthoritiesPEM pem: String) throws(CertificateError) {
        self.init(trusting: try CertificatePool(pem: pem), for: .client)
    }

    /// Returns the leaf of a chain that is trusted at a time.
    /// - Parameters:
    ///   - chain: the DER certificates that a peer has sent. The leaf comes first, and the others have any order.
    ///   - host: the host name or IP address that the leaf must be for; nil for a client.
    @discardableResult
    package func verify(_ chain: [[UInt8]], host: String? = nil, at now: Instant) throws(CertificateError)
        -> X509Certificate
    {
        let question = Question(chain: chain, host: host)
        if let path = self.memory.withLock({ $0.paths[question] }), path.allSatisfy({ $0.isValid(at: now) }) {
            return path[0]
        }
        let certificates = try chain.map(X509Certificate.init(der:))
        guard let leaf = certificates.first else { throw CertificateError(.malformed, "no certificate") }
        for certificate in certificates {
            guard case .rsa(let bits) = certificate.publicKey.kind else { continue }
            guard bits > Self.rsaBits.upperBound || (certificate === leaf && bits < Self.rsaBits.lowerBound) else {
                continue
            }
            throw CertificateError(.notPermitted, "RSA keys must have 1024 to 8192 bits, not \(bits)", in: certificate)
        }
        let path = try PathSearch.path(
            from: leaf,
            through: Array(certificates.dropFirst()),
            to: self.roots,
            purpose: self.purpose,
            host: host,
            now: now
        )
        self.memory.withLock { memory in
            if memory.bytes > Self.rememberedBytesMax { memory = Memory() }
            memory.paths[question] = path
            memory.bytes += chain.joined().count
        }
        return leaf
    }
}

package import Identity
package import Supervision

/// The certificates and keys that the API server's process hands to another process of its control plane.
package struct ProcessCredentials: Equatable, Sendable {
    /// A digest of the CAs and the service account keys. The components start anew when it changes.
    var version: String
    /// See `ClusterIdentity.generationInForce`.
    var generation: Int
    var caPEM: String
    /// The cluster CA's key; empty for a process that signs nothing.
    var authorityKeyPEM: String
    /// A key pair for each of `ProcessRole.certificates`.
    package var pairs: [KeyPair]

    package init(version: String, generation: Int, caPEM: String, authorityKeyPEM: String, pairs: [KeyPair]) {
        self.version = version
        self.generation = generation
        self.caPEM = caPEM
        self.authorityKeyPEM = authorityKeyPEM
        self.pairs = pairs
    }

    /// The form in which they are in the `ProcessTable`.
    package var texts: [String] {
        let pairs = self.pairs.flatMap { [$0.certificatePEM, $0.privateKeyPEM] }
        return [self.version, "\(self.generation)", self.caPEM, self.authorityKeyPEM] + pairs
    }
}

extension ProcessCredentials {
    /// Reads `texts`; nil unless they are complete.
    package init?(_ texts: [String], for role: ProcessRole) {
        guard texts.count == 4 + 2 * role.certificates.count, let generation = Int(texts[1]) else { return nil }
        self.init(
            version: texts[0],
            generation: generation,
            caPEM: texts[2],
            authorityKeyPEM: texts[3],
            pairs: stride(from: 4, to: texts.count, by: 2).map {
                KeyPair(certificatePEM: texts[$0], privateKeyPEM: texts[$0 + 1])
            }
        )
    }
}

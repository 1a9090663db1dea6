/// A set of certificates, in which the issuers of others are looked up.
package struct CertificatePool: Sendable {
    private var bySubject: [ArraySlice<UInt8>: [X509Certificate]] = [:]
    private var fingerprints: Set<String> = []

    /// Creates a pool of these certificates.
    package init(_ certificates: some Sequence<X509Certificate> = []) {
        for certificate in certificates { self.insert(certificate) }
    }

    /// Reads a CA bundle. As in Go, blocks that are no readable certificates are skipped.
    /// - Throws: the error of the first certificate if none can be read.
    package init(pem: String) throws(CertificateError) {
        self.add(pem: pem)
        if self.fingerprints.isEmpty { _ = try X509Certificate(pem: pem) }
    }

    /// Adds the readable certificates of a PEM text.
    package mutating func add(pem: String) {
        for block in PEMBlock.all(in: pem) where block.isCertificate {
            if let certificate = try? X509Certificate(der: block.bytes) { self.insert(certificate) }
        }
    }

    /// Adds the certificates of another pool.
    package mutating func add(_ other: CertificatePool) {
        for certificate in other.bySubject.values.joined() { self.insert(certificate) }
    }

    func contains(_ certificate: X509Certificate) -> Bool { self.fingerprints.contains(certificate.fingerprint) }

    /// Returns the certificates that have the name of a certificate's issuer. Key identifiers only decide their order.
    func possibleIssuers(of certificate: X509Certificate) -> [X509Certificate] {
        let wanted = certificate.extensions.authorityKeyID
        func rank(_ issuer: X509Certificate) -> Int {
            let own = issuer.extensions.subjectKeyID
            return own == wanted ? 0 : own.isEmpty || wanted.isEmpty ? 1 : 2
        }
        return self.bySubject[certificate.issuer.der, default: []].sorted { rank($0) < rank($1) }
    }

    private mutating func insert(_ certificate: X509Certificate) {
        guard self.fingerprints.insert(certificate.fingerprint).inserted else { return }
        self.bySubject[certificate.subject.der, default: []].append(certificate)
    }
}

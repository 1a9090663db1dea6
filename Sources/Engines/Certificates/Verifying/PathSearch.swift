/// The search for a path from a leaf to a trusted certificate (RFC 5280 §6, RFC 4158), with Go's rules:
///
/// - Each certificate among the roots is trusted, whether it is self-signed or not, and be it the leaf itself.
/// - The validity and the constraints of that certificate count, too.
/// - The extended key usage of a CA limits all certificates below it.
struct PathSearch {
    /// The most issuers that are tried, since a peer can send certificates that form very many paths.
    private static let attemptsMax = 100
    /// The most intermediate CAs that are searched without first looking from the roots.
    private static let fewIntermediates = 3

    private let roots: CertificatePool
    private let intermediates: CertificatePool
    private let purpose: X509Certificate.Purpose
    private let now: Instant
    private var attempts = 0
    /// The best reason so far why a path that reaches a root is of no use.
    private var rejection: CertificateError?

    /// Returns a valid path, which begins with the leaf.
    /// - Parameter host: the name that the leaf must have; nil for none.
    static func path(
        from leaf: X509Certificate,
        through intermediates: [X509Certificate],
        to roots: CertificatePool,
        purpose: X509Certificate.Purpose,
        host: String?,
        now: Instant
    ) throws(CertificateError) -> [X509Certificate] {
        var search = PathSearch(roots: roots, intermediates: .init(intermediates), purpose: purpose, now: now)
        try search.check(leaf, above: [])
        if let host { try leaf.check(host: host) }
        if roots.contains(leaf) {
            if let rejection = search.rejection(of: [leaf]) { throw rejection }
            return [leaf]
        }
        if intermediates.count > Self.fewIntermediates { try search.checkRootsReach(leaf, through: intermediates) }
        do {
            return try search.completion(of: [leaf])
        } catch {
            throw search.rejection ?? error
        }
    }

    /// Returns the first valid path that begins with `path`.
    private mutating func completion(of path: [X509Certificate]) throws(CertificateError) -> [X509Certificate] {
        let child = path[path.count - 1]
        let roots = self.roots.possibleIssuers(of: child)
        var hint = ""
        var failure = CertificateError?.none
        for (index, issuer) in (roots + self.intermediates.possibleIssuers(of: child)).enumerated() {
            try self.countAttempt(for: path[0])
            guard !path.contains(where: issuer.isSameEntity) else { continue }
            do {
                try child.checkIsIssued(by: issuer)
            } catch {
                guard hint.isEmpty else { continue }
                let cause = GoSyntax.quoted(error.reason)
                hint = " (possibly because of \(cause) while trying to verify candidate authority certificate "
                hint += "\(issuer.subject))"
                continue
            }
            do {
                try self.check(issuer, above: path, isIntermediate: index >= roots.count)
                guard index < roots.count else { return try self.completion(of: path + [issuer]) }
                guard let rejection = self.rejection(of: path + [issuer]) else { return path + [issuer] }
                self.rejection = self.rejection ?? rejection
            } catch {
                failure = error
            }
        }
        throw failure
            ?? CertificateError(.unknownAuthority, "certificate signed by unknown authority\(hint)", in: child)
    }

    private mutating func countAttempt(for leaf: X509Certificate) throws(CertificateError) {
        self.attempts += 1
        guard self.attempts > Self.attemptsMax else { return }
        let reason = "signature check attempts limit reached while verifying certificate chain"
        throw CertificateError(.unknownAuthority, reason, in: leaf)
    }

    /// Throws unless signatures lead from a root down to the leaf. In this direction, only keys that a root vouches for
    /// are used, so that a stranger cannot have many signatures checked with slow keys of their choice.
    private func checkRootsReach(_ leaf: X509Certificate, through intermediates: [X509Certificate])
        throws(CertificateError)
    {
        var budget = self
        var issuers = self.roots
        var rest = [leaf] + intermediates
        while true {
            var reached: [X509Certificate] = []
            for certificate in rest {
                for issuer in issuers.possibleIssuers(of: certificate) where reached.last !== certificate {
                    try budget.countAttempt(for: leaf)
                    if certificate.isSigned(by: issuer) { reached.append(certificate) }
                }
                if reached.last === leaf { return }
            }
            guard !reached.isEmpty else {
                throw CertificateError(.unknownAuthority, "certificate signed by unknown authority", in: leaf)
            }
            issuers = CertificatePool(reached)
            rest.removeAll(where: issuers.contains)
        }
    }

    /// Throws if a certificate cannot have its place in a path.
    /// - Parameter path: the certificates below it.
    private func check(_ certificate: X509Certificate, above path: [X509Certificate], isIntermediate: Bool = false)
        throws(CertificateError)
    {
        if certificate.extensions.unhandled != nil {
            throw CertificateError(.notPermitted, "unhandled critical extension", in: certificate)
        }
        guard certificate.isValid(at: self.now) else {
            let (first, last) = certificate.validity
            let (word, bound) = self.now < certificate.notBefore ? ("before", first) : ("after", last)
            let times = "\(TimeText.encode(seconds: self.now.secondsSinceEpoch)) is \(word) "
            let reason = "certificate has expired or is not yet valid: current time \(times)"
            throw CertificateError(.outsideValidity, reason + TimeText.encode(seconds: bound), in: certificate)
        }
        if isIntermediate, !certificate.isAuthority {
            let reason = "certificate is not authorized to sign other certificates"
            throw CertificateError(.notPermitted, reason, in: certificate)
        }
        if path.count - 1 > certificate.extensions.pathLengthMax ?? .max {
            throw CertificateError(.notPermitted, "too many intermediates for path length constraint", in: certificate)
        }
    }

    /// Returns the reason why a complete path does not serve the purpose; nil if it does.
    private func rejection(of path: [X509Certificate]) -> CertificateError? {
        guard Policies.allow(path) else {
            let reason = "no valid chains built: 1 candidate chains with invalid policies"
            return CertificateError(.notPermitted, reason, in: path[0])
        }
        if let unfit = path.first(where: { !$0.allows(self.purpose) }) {
            return CertificateError(.notPermitted, "certificate specifies an incompatible key usage", in: unfit)
        }
        for (index, certificate) in path.enumerated() {
            let constraints = path.dropFirst(index + 1).lazy.compactMap(\.extensions.nameConstraints)
            guard let violation = constraints.compactMap({ $0.violation(by: certificate.extensions.names) }).first
            else { continue }
            let reason = "a root or intermediate certificate is not authorized to sign for this name: \(violation)"
            return CertificateError(.notPermitted, reason, in: certificate)
        }
        return nil
    }
}

extension X509Certificate {
    /// True if both certify the same names and the same key. A path that has both would be a loop (RFC 4158 §5.2).
    fileprivate func isSameEntity(as other: X509Certificate) -> Bool {
        self.subject.der == other.subject.der && self.publicKey.der == other.publicKey.der
            && self.extensions.names.der == other.extensions.names.der
    }

    /// Throws unless the issuer may sign certificates, and has signed this one. A certificate from before version 3
    /// cannot say that it is a CA.
    fileprivate func checkIsIssued(by issuer: X509Certificate) throws(CertificateError) {
        guard issuer.isAuthority || issuer.version < 3, issuer.extensions.maySignCertificates else {
            let reason = "invalid signature: parent certificate cannot sign this kind of certificate"
            throw CertificateError(.notPermitted, reason)
        }
        try self.signature.check(by: issuer.publicKey)
    }
}

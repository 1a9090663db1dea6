internal import Core
package import Identity
internal import KubernetesAPI
internal import Logging
internal import Node
internal import Reporting

/// A certificate authority of the cluster.
package enum ClusterAuthority: String, Sendable, CaseIterable {
    /// The cluster CA, which every component except the store trusts.
    case cluster = "ca"
    /// The store's CA. Anyone with a certificate from it may read and write everything in the store.
    case store = "etcd/ca"
    /// The front proxy's CA (`--requestheader-client-ca-file`).
    case frontProxy = "front-proxy-ca"

    private var commonName: String {
        switch self {
        case .cluster: "martlet-ca"
        case .store: "martlet-store-ca"
        case .frontProxy: "front-proxy-ca"
        }
    }

    private static let validity = Duration.seconds(10 * 365 * 86_400)
    /// The period before a CA's expiry in which a start renews it, and a running cluster warns about it.
    private static let renewal = Duration.seconds(365 * 86_400)
    /// The release date of Kubernetes 1.32. A clock that shows an earlier time has not been set.
    static let clockStart = Instant(nanosecondsSinceEpoch: 1_733_875_200_000_000_000)
    /// The start of every CA's validity. It is so early that even a clock that is far behind accepts the CA.
    private static let epoch = Instant(nanosecondsSinceEpoch: 0)

    /// Reads the CA from `pki/`, and creates it if it is missing. Renews a CA that expires within a year or is not
    /// valid yet because of a wrong clock. Renewal keeps the key, so issued certificates stay valid.
    /// - Throws: `BootstrapError`, with instructions, if only the operator can fix the problem.
    func load(from directory: String, now: Instant, logger: Logger) throws -> CertificateAuthority {
        let path = "\(directory)/\(self.rawValue)"
        let end = max(now, Self.clockStart) + Self.validity
        let key = try KeyFile.read("\(path).key")
        guard let certificate = try KeyFile.read("\(path).crt") else {
            let made = try Self.reading(path) {
                try CertificateAuthority(commonName: self.commonName, privateKeyPEM: key, from: Self.epoch, to: end)
            }
            if key != nil {
                logger.warning("CA certificate regenerated from its key", metadata: [LogKey.path: "\(path).crt"])
            }
            return try Self.save(made, path)
        }
        guard let key else {
            throw BootstrapError(.file, "\(path).key is missing: no certificate can be renewed. \(Self.remedy(path))")
        }
        let found = try Self.reading(path) {
            try CertificateAuthority(certificatePEM: certificate, privateKeyPEM: key)
        }
        guard found.hasRoot else {
            throw BootstrapError(
                .file,
                "\(path).crt is an intermediate CA: append its issuer's certificate to the file"
            )
        }
        guard now < found.notBefore || found.notAfter - now < Self.renewal else { return found }
        guard !found.isIntermediate else {
            if found.notBefore <= now, now <= found.notAfter { return found }
            let times = "from \(Self.text(found.notBefore)) to \(Self.text(found.notAfter))"
            throw BootstrapError(.file, "\(path).crt is valid \(times): have it renewed by its issuer")
        }
        logger.warning(
            "CA certificate renewed: update its copies elsewhere before the old one expires",
            metadata: [LogKey.path: "\(path).crt", "certificate.notAfter": "\(Self.text(found.notAfter))"]
        )
        return try Self.save(try found.renewed(from: Self.epoch, to: max(found.notAfter, end)), path)
    }

    /// Creates a CA with a new key to succeed this one. It gets a new name, because verifiers look up issuers by name.
    package func makeSuccessor(now: Instant) throws -> CertificateAuthority {
        let name = "\(self.commonName)@\(now.secondsSinceEpoch)"
        return try CertificateAuthority(commonName: name, from: Self.epoch, to: now + Self.validity)
    }

    /// Restores the files of the CA in use if they have been lost since the start.
    /// - Returns: a warning for the operator if the CA expires within a year or its files hold another CA; else nil.
    func tend(_ authority: CertificateAuthority, in directory: String, now: Instant, logger: Logger) throws -> String? {
        let path = "\(directory)/\(self.rawValue)"
        let certificate: String?
        let key: String?
        do {
            certificate = try Self.readPEM("\(path).crt")
            key = try Self.readPEM("\(path).key")
            // A remaining file must match the one to be restored: the operator may be halfway through replacing both.
            _ = try CertificateAuthority(
                certificatePEM: certificate ?? authority.certificatePEM,
                privateKeyPEM: key ?? authority.privateKeyPEM
            )
        } catch {
            return "\(path).crt and \(path).key: \(error.message). "
                + "Correct them before the next start, or delete both to restore the CA in use"
        }
        if certificate == nil || key == nil {
            if key == nil { try KeyFile.write(authority.privateKeyPEM, to: "\(path).key", mode: KeyPair.keyMode) }
            if certificate == nil {
                try KeyFile.write(authority.certificatePEM, to: "\(path).crt", mode: KeyPair.certificateMode)
            }
            logger.warning("CA restored on disk", metadata: [LogKey.path: "\(path).crt"])
        } else if (certificate, key) != (authority.certificatePEM, authority.privateKeyPEM) {
            return "\(path).crt was replaced: the new CA takes effect at the next start"
        }
        guard authority.notAfter - now < Self.renewal else { return nil }
        let remedy =
            authority.isIntermediate ? "have it renewed by its issuer" : "the next start renews it"
        return "\(path).crt expires on \(Self.text(authority.notAfter)): \(remedy)"
    }

    /// Returns a file's text, or nil if it is missing or has no PEM block. It does not use `PEMBlock`, which skips a
    /// malformed block: the operator may have written that block, so it must not be overwritten.
    private static func readPEM(_ path: String) throws(IdentityError) -> String? {
        try KeyFile.read(path).flatMap { $0.contains("-----BEGIN ") ? $0 : nil }
    }

    /// Runs `body`, which parses a CA's files, and adds repair instructions to its error.
    private static func reading(
        _ path: String,
        _ body: () throws -> CertificateAuthority
    ) throws -> CertificateAuthority {
        do {
            return try body()
        } catch {
            throw BootstrapError(.file, "\(path).crt and \(path).key: \(error). \(Self.remedy(path))")
        }
    }

    private static func remedy(_ path: String) -> String {
        "Restore it from a backup, or delete \(path).crt and \(path).key: then a new CA is generated, "
            + "and kubeconfigs and nodes elsewhere need new certificates"
    }

    private static func text(_ instant: Instant) -> String { TimeText.encode(seconds: instant.secondsSinceEpoch) }

    private static func save(_ authority: CertificateAuthority, _ path: String) throws -> CertificateAuthority {
        try KeyPair(certificatePEM: authority.certificatePEM, privateKeyPEM: authority.privateKeyPEM)
            .write(certificatePath: "\(path).crt", keyPath: "\(path).key")
        return authority
    }
}

extension ClusterCertificate {
    var authority: ClusterAuthority {
        switch self {
        case .store, .storeClient: .store
        case .frontProxyClient: .frontProxy
        default: .cluster
        }
    }
}

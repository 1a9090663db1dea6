internal import Core
internal import Identity
internal import KubernetesAPI
internal import Logging

/// A certificate authority of the cluster.
package enum ClusterAuthority: String, Sendable, CaseIterable {
    /// The authority that all but the store trusts.
    case cluster = "ca"
    /// The authority of the store alone: whoever it names may read and write everything.
    case store = "etcd/ca"
    /// The authority of the front proxy (`--requestheader-client-ca-file`).
    case frontProxy = "front-proxy-ca"

    private var commonName: String {
        switch self {
        case .cluster: "martlet-ca"
        case .store: "martlet-store-ca"
        case .frontProxy: "front-proxy-ca"
        }
    }

    private static let validity = Duration.seconds(10 * 365 * 86_400)
    /// For so long before its end an authority is renewed at a start, and warned of while the cluster runs.
    private static let renewal = Duration.seconds(365 * 86_400)
    /// Kubernetes 1.32 was released then: a clock that shows less has not been set.
    static let clockStart = Instant(nanosecondsSinceEpoch: 1_733_875_200_000_000_000)
    /// Authorities are valid from here on: no clock, however late, may find its own cluster's not yet valid.
    private static let epoch = Instant(nanosecondsSinceEpoch: 0)

    /// Reads the authority from `pki/`. Makes what is missing, and renews, with the same key, what ends within a year
    /// or was made by a clock that was wrong: what the authority issued stays good.
    /// - Throws: `BootstrapError` when only the operator can mend it; says how.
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

    /// A CA with a new key to succeed this one. Its name is another, for verifiers look issuers up by name.
    func makeSuccessor(now: Instant) throws -> CertificateAuthority {
        let name = "\(self.commonName)@\(now.secondsSinceEpoch)"
        return try CertificateAuthority(commonName: name, from: Self.epoch, to: now + Self.validity)
    }

    /// Writes back the files of the authority that is in force where they were lost since the start.
    /// - Returns: what the operator should know: that it ends within a year, or that its files hold another; else nil.
    func tend(_ authority: CertificateAuthority, in directory: String, now: Instant, logger: Logger) throws -> String? {
        let path = "\(directory)/\(self.rawValue)"
        let certificate: String?
        let key: String?
        do {
            (certificate, key) = (try Self.readPEM("\(path).crt"), try Self.readPEM("\(path).key"))
            // What is left must fit what would be written: the operator may be halfway through replacing the two.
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

    /// The text of a file; nil if it is missing or has no PEM block, which is as good as lost.
    /// Not by `PEMBlock`, which passes over a broken block: that may be an operator's, and must not be overwritten.
    private static func readPEM(_ path: String) throws(IdentityError) -> String? {
        try KeyFile.read(path).flatMap { $0.contains("-----BEGIN ") ? $0 : nil }
    }

    /// Says of files that hold no authority how to mend them.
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

package import Core
package import Identity
internal import KubernetesClient
internal import Linux
package import Logging
package import Node
package import NodeConfiguration
internal import NodeState
internal import Reporting
package import Supervision
package import Transport

/// The cluster's CAs, keys and certificates, which are stored in `pki/`.
package struct ClusterIdentity: Sendable {
    /// The cluster CA, which every component except the store trusts.
    package let authority: CertificateAuthority
    /// The store's CA.
    package let storeAuthority: CertificateAuthority
    /// The front proxy's CA.
    package let frontProxyAuthority: CertificateAuthority
    /// The key that signs service account tokens.
    package let serviceAccountKey: ServiceAccountKey
    package let options: ClusterOptions
    let logger: Logger
    private var certificates: [ClusterCertificate: RenewableCertificate] = [:]
    /// The generation and the texts of the shared keys when they were loaded.
    private var loaded: (generation: Int, texts: [String?]) = (0, [])

    /// Loads the existing keys and certificates, and creates those that are missing or invalid.
    package static func prepare(
        _ options: ClusterOptions,
        now: Instant,
        logger: Logger
    ) async throws -> ClusterIdentity {
        let directory = ClusterLayout(options).pki
        try Files.makeRestricted(directory)
        func load(_ authority: ClusterAuthority) throws -> CertificateAuthority {
            try authority.load(from: directory, now: now, logger: logger)
        }
        var identity = try ClusterIdentity(
            authority: load(.cluster),
            storeAuthority: load(.store),
            frontProxyAuthority: load(.frontProxy),
            serviceAccountKey: await Self.serviceAccountKey("\(directory)/sa"),
            options: options,
            logger: logger
        )
        try identity.loadCertificates(now: now)
        identity.loaded = (try SharedKeys.generation(in: directory), try SharedKeys.textsReadAtStart(in: directory))
        return identity
    }

    /// Returns what another process of this control plane needs of the keys. Only the controllers, which sign
    /// certificates, get the key of a CA.
    package func credentials(for role: ProcessRole) -> ProcessCredentials {
        ProcessCredentials(
            version: HashName.sha256(self.loaded.texts.map { $0 ?? "" }.joined(separator: "\n")),
            generation: self.generationInForce,
            caPEM: self.authority.certificatePEM,
            authorityKeyPEM: role == .controllers ? self.authority.privateKeyPEM : "",
            pairs: role.certificates.map { self.certificate($0).pair }
        )
    }

    private mutating func loadCertificates(now: Instant) throws {
        for certificate in ClusterCertificate.all {
            self.certificates[certificate] = RenewableCertificate(try self.pair(certificate, inUse: nil, now: now))
        }
    }

    /// A certificate with its key; renewed while the cluster runs.
    package func certificate(_ certificate: ClusterCertificate) -> RenewableCertificate {
        guard let loaded = self.certificates[certificate] else { preconditionFailure("no component declares it") }
        return loaded
    }

    /// True unless `pki/` holds other CAs or service account keys than those in use.
    package func isUpToDate() throws -> Bool {
        try SharedKeys.textsReadAtStart(in: ClusterLayout(self.options).pki) == self.loaded.texts
    }

    /// The generation of the shared keys in use. A generation that requires a restart counts only after that restart.
    var generationInForce: Int {
        guard let written = try? SharedKeys.generation(in: ClusterLayout(self.options).pki),
            written != self.loaded.generation, (try? self.isUpToDate()) == true
        else { return self.loaded.generation }
        return written
    }

    func authority(_ authority: ClusterAuthority) -> CertificateAuthority {
        switch authority {
        case .cluster: self.authority
        case .store: self.storeAuthority
        case .frontProxy: self.frontProxyAuthority
        }
    }

    private static func serviceAccountKey(_ path: String) async throws -> ServiceAccountKey {
        if let pem = try KeyFile.read("\(path).key") {
            let paths = [SharedKeys.nextAccountKeyName, SharedKeys.previousAccountKeyName]
                .map { "\(Files.parent(path))/\($0)" }.filter(Files.exists)
            let others = try paths.compactMap { try KeyFile.read($0) }
            do {
                return try await ServiceAccountKey(privateKeyPEM: pem, verification: [pem] + others)
            } catch {
                let files = (["\(path).key"] + paths).joined(separator: " or ")
                throw BootstrapError(.file, "\(files): \(error). Copy it from a backup or another control plane")
            }
        }
        guard !Files.exists("\(path).pub") else {
            throw BootstrapError(
                .file,
                "\(path).key is missing: copy it from a backup or another control plane. To make a new key instead, "
                    + "which invalidates all service account tokens, remove \(path).pub"
            )
        }
        let key = try await ServiceAccountKey()
        try KeyFile.write(key.privateKeyPEM, to: "\(path).key", mode: 0o600)
        try KeyFile.write(key.publicKeyPEM, to: "\(path).pub", mode: 0o644)
        return key
    }
}

package import Core
internal import Identity
package import KubernetesClient
internal import Linux
package import Logging
package import Transport

/// The kubelet's credentials for the API server: from its kubeconfig or, on a new node, obtained with a bootstrap
/// token; rotated before they expire.
package struct KubeletCredentials: Sendable {
    /// The locations of the credentials.
    package struct Options: Sendable {
        /// The kubelet's own kubeconfig.
        package var kubeconfigPath: String
        /// The bootstrap kubeconfig, used when the kubelet's own is missing or its certificate has expired.
        package var bootstrapKubeconfigPath: String?
        /// The certificate directory.
        package var certificateDirectory: String
        /// True if the client certificate is rotated.
        package var rotates = false

        /// Creates options with the given paths.
        package init(kubeconfigPath: String, certificateDirectory: String) {
            self.kubeconfigPath = kubeconfigPath
            self.certificateDirectory = certificateDirectory
        }
    }

    private static let userAgent = "kubelet/martlet"

    /// The client that uses these credentials.
    package let client: KubernetesClient
    /// The client's TLS configuration, with the current client certificate.
    package let tls: TLSClientConfiguration?
    /// The manager that rotates the client certificate; nil if rotation is off.
    let manager: CertificateManager?

    /// Loads the credentials, bootstrapping them first if necessary. Bootstrapping waits until the certificate is
    /// issued or refused, or the task is cancelled.
    package init(
        _ options: Options,
        nodeName: String,
        clock: any WallClock = SystemWallClock(),
        logger: Logger
    ) async throws {
        let profile = Self.profile(nodeName: nodeName)
        let store = CertificateStore(directory: options.certificateDirectory, name: "kubelet-client")
        if let path = options.bootstrapKubeconfigPath,
            !Self.isValid(kubeconfigPath: options.kubeconfigPath, now: clock.now())
        {
            let bootstrap = try CredentialBootstrap(
                kubeconfigPath: path,
                profile: profile,
                store: store,
                clock: clock,
                logger: logger
            )
            try await bootstrap.run(writing: options.kubeconfigPath)
        }
        let connection = try Self.connection(options.kubeconfigPath)
        var configuration = try ClientConfiguration(connection, userAgent: Self.userAgent)
        guard options.rotates else {
            self.client = try KubernetesClient(configuration, logger: logger)
            self.tls = configuration.tls
            self.manager = nil
            return
        }
        let certificate = RenewableCertificate(store.current() ?? connection.clientKeyPair)
        configuration.tls?.certificate = certificate
        self.client = try KubernetesClient(configuration, logger: logger)
        self.tls = configuration.tls
        self.manager = CertificateManager(
            CertificateManager.Plan(profile: profile, signer: .client, store: store),
            requester: CertificateRequester(client: self.client, clock: clock),
            fallback: options.bootstrapKubeconfigPath.flatMap {
                try? Self.bootstrapRequester($0, clock: clock, logger: logger)
            },
            initial: connection.clientKeyPair,
            logger: logger
        ) { try certificate.renew($0) }
    }

    /// Returns the certificate identity that the Node authorizer expects of a node.
    static func profile(nodeName: String) -> CertificateProfile {
        CertificateProfile(commonName: "system:node:\(nodeName)", organizations: ["system:nodes"], usages: [.client])
    }

    /// Returns a requester that authenticates with the bootstrap kubeconfig at `path`.
    static func bootstrapRequester(
        _ path: String,
        clock: any WallClock,
        logger: Logger
    ) throws -> CertificateRequester {
        let configuration = try ClientConfiguration(Self.connection(path), userAgent: Self.userAgent)
        return CertificateRequester(client: try KubernetesClient(configuration, logger: logger), clock: clock)
    }

    static func connection(_ path: String) throws -> Kubeconfig.Connection {
        try Kubeconfig(path: path).connection(directory: Files.parent(path))
    }

    /// True if the kubeconfig exists and its certificate, if it has one, is still valid.
    private static func isValid(kubeconfigPath: String, now: Instant) -> Bool {
        guard let connection = try? Self.connection(kubeconfigPath) else { return false }
        guard let pair = connection.clientKeyPair else { return true }
        return (try? X509Certificate(pem: pair.certificatePEM))?.isValid(at: now) ?? false
    }
}

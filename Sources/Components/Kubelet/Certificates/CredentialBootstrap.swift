internal import Core
internal import Identity
internal import KubernetesClient
internal import Linux
internal import Logging

/// TLS bootstrapping: uses bootstrap credentials, usually a token, to obtain a client certificate and a kubeconfig.
struct CredentialBootstrap: Sendable {
    private let profile: CertificateProfile
    private let store: CertificateStore
    private let kubeconfig: Kubeconfig
    private let requester: CertificateRequester
    private let logger: Logger

    init(
        kubeconfigPath: String,
        profile: CertificateProfile,
        store: CertificateStore,
        clock: any WallClock,
        logger: Logger
    ) throws {
        self.profile = profile
        self.store = store
        self.kubeconfig = try Kubeconfig(paths: [kubeconfigPath])
        self.requester = try KubeletCredentials.bootstrapRequester(kubeconfigPath, clock: clock, logger: logger)
        self.logger = logger
    }

    /// Requests a certificate until one is issued, then writes a kubeconfig that uses it.
    /// - Throws: `CertificateRequester.Denial`, with the approver's explanation.
    func run(writing path: String) async throws {
        // The key of a pending CSR is kept, so that the same CSR is reused after a restart.
        let keyPath = "\(self.store.directory)/\(self.store.name).key.tmp"
        let key: String
        if let kept = try KeyFile.read(keyPath) {
            key = kept
        } else {
            key = try CertificateRequest.makeKey()
            try KeyFile.write(key, to: keyPath, mode: 0o600)
        }
        let certificate: String
        do {
            certificate = try await self.certificate(for: key)
        } catch let error as CertificateRequester.Denial {
            // The request is named after its key, so the next attempt needs another one.
            try Files.remove(keyPath)
            await self.requester.client.transport.shutdown()
            throw error
        }
        let pair = KeyPair(certificatePEM: certificate, privateKeyPEM: key)
        try self.store.put(pair, now: self.requester.clock.now())
        try self.ownKubeconfig().write(to: path)
        try Files.remove(keyPath)
        await self.requester.client.transport.shutdown()
        self.logger.info("TLS bootstrap succeeded", metadata: [LogKey.path: "\(path)"])
    }

    private func certificate(for key: String) async throws -> String {
        let name = "node-csr-\(try CertificateRequest.digest(self.profile, privateKeyPEM: key))"
        var backoff = Backoff(first: .seconds(1), max: .seconds(30))
        while true {
            do {
                return try await self.requester.certificate(
                    self.profile,
                    privateKeyPEM: key,
                    from: .client,
                    name: name
                )
            } catch  where !(error is CertificateRequester.Denial) {
                try Task.checkCancellation()
                self.logger.warning("TLS bootstrap failed", metadata: [LogKey.error: "\(error)"])
                try await self.requester.clock.sleep(for: backoff.next())
            }
        }
    }

    /// Returns a kubeconfig for the bootstrap kubeconfig's cluster, with the certificate in place of the token.
    private func ownKubeconfig() throws -> Kubeconfig {
        guard let context = self.kubeconfig.contexts[self.kubeconfig.currentContext],
            let cluster = self.kubeconfig.clusters[context.cluster]
        else { throw OperationError("context \"\(self.kubeconfig.currentContext)\" does not exist") }
        var user = Kubeconfig.User()
        user.clientCertificatePath = self.store.currentPath
        user.clientKeyPath = self.store.currentPath
        var config = Kubeconfig()
        config.clusters = ["default-cluster": cluster]
        config.users = ["default-auth": user]
        config.contexts = ["default-context": Kubeconfig.Context(cluster: "default-cluster", user: "default-auth")]
        config.currentContext = "default-context"
        return config
    }
}

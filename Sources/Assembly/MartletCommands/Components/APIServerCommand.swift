internal import APIServer
internal import ArgumentParser
internal import Cluster
internal import Core
internal import Logging
internal import Store
internal import Transport

/// `martlet apiserver`: the API server on an etcd cluster, or on a store of its own.
struct APIServerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "apiserver",
        abstract: "Run the API server alone, on an etcd cluster or on a store of its own."
    )

    @Option(help: "Data directory of the embedded store, used without --etcd-servers.") var dataDir: String?
    @Option(help: "Size of the embedded store in bytes, above which writes are refused.") var quotaBackendBytes: Int?
    @OptionGroup var etcd: ExternalStore.Flags
    @Option(help: "Listen address; by default all of the IP families of services.") var bindAddress: String?
    @Option(help: "HTTPS listen port.") var securePort = 6443
    @Option(help: "Serving certificate (PEM).") var tlsCertFile: String?
    @Option(help: "Private key for --tls-cert-file.") var tlsPrivateKeyFile: String?
    @Option(help: "CA bundle for verifying client certificates (PEM).") var clientCaFile: String?
    @Option(help: "Address at which the API server is advertised to the cluster.") var advertiseAddress: String?
    @OptionGroup var tokens: APIServerTokenFlags
    @OptionGroup var services: APIServerServiceFlags
    @OptionGroup var kubelets: APIServerKubeletFlags
    @OptionGroup var access: AccessFlags
    @OptionGroup var admission: AdmissionFlags
    @OptionGroup var aggregation: AggregationFlags
    @OptionGroup var requests: RequestFlags
    @OptionGroup var history: HistoryFlags
    @OptionGroup var features: FeatureGateFlags
    @OptionGroup var versions: APIVersionFlags
    @Option(help: "EncryptionConfiguration file: the resources encrypted at rest and their providers.")
    var encryptionProviderConfig: String?
    @OptionGroup var logging: ComponentLoggingFlags

    func run() async throws {
        let logger = self.logging.logger(component: "apiserver")
        let files = CertificateFiles(logger)
        var configuration = APIServer.Configuration(
            tls: TLSServerConfiguration(
                certificate: try files.certificate(
                    (self.tlsCertFile, "--tls-cert-file"),
                    key: (self.tlsPrivateKeyFile, "--tls-private-key-file")
                ),
                clientCAPEM: try RequiredFile.read(self.clientCaFile, flag: "--client-ca-file"),
                clientCertificates: .unverified
            )
        )
        configuration.files.clientAuthority = self.clientCaFile
        let any = self.services.serviceClusterIpRange.contains(":") ? "::" : "0.0.0.0"
        configuration.addresses = [.tcp(host: self.bindAddress ?? any, port: self.securePort)]
        configuration.advertiseAddress = self.advertiseAddress
        configuration.encryptionProviderConfig = self.encryptionProviderConfig
        try await self.tokens.apply(to: &configuration)
        try self.services.apply(to: &configuration)
        try self.kubelets.apply(to: &configuration, files)
        try self.access.apply(to: &configuration)
        try self.admission.options().apply(to: &configuration)
        try self.aggregation.apply(to: &configuration, files)
        try self.requests.apply(to: &configuration)
        try self.history.apply(to: &configuration, quotaBytes: self.quotaBackendBytes.map { Int64($0) })
        configuration.features = try self.features.gates(logger: logger)
        try self.versions.apply(to: &configuration.features)
        let settings = configuration
        try await ComponentRun.supervised("apiserver", logger: logger, following: files) {
            try await self.withStore(files, logger: logger) { store in
                try await APIServer(configuration: settings, store: store, logger: logger).run()
            }
        }
    }

    func validate() throws {
        if (self.dataDir == nil) == ((self.etcd.etcdServers ?? "").allSatisfy { $0 == "," }) {
            throw ValidationError("one of --data-dir and --etcd-servers is needed")
        }
        if let quotaBackendBytes, self.dataDir == nil || quotaBackendBytes < 16 << 20 {
            throw ValidationError("--quota-backend-bytes needs --data-dir, and is at least \(16 << 20)")
        }
    }

    /// Opens the store, and closes it however `body` ends.
    private func withStore(
        _ files: CertificateFiles,
        logger: Logger,
        _ body: @escaping @Sendable (any KeyValueStore) async throws -> Void
    ) async throws {
        if let etcd = try self.etcd.store() {
            return try await etcd.run(files, logger: logger) { client in
                // After a power cut, etcd may come up later than the API server.
                _ = try await StoreError.retrying(clock: SystemWallClock(), logger: logger, client.currentRevision)
            } _: { store, _ in
                try await body(store)
            }
        }
        var configuration = StoreMemberConfiguration(dataDirectory: self.dataDir ?? "")
        if let quotaBackendBytes { configuration.quotaBytes = quotaBackendBytes }
        let member = try await StoreMember.open(configuration, logger: logger)
        let result = await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("store") { try await member.waitForEnd() }
            group.addPart("quota watch") { try await member.reclaimSpace(clock: SystemWallClock()) }
            group.addPart("API server") { try await body(member) }
            defer { group.cancelAll() }
            return await group.nextResult()
        }
        await member.shutdown()
        try result?.get()
    }
}

/// The kube-apiserver flags for connecting to kubelets, for logs, `exec` and the node proxy.
struct APIServerKubeletFlags: ParsableArguments {
    @Option(help: "Client certificate for kubelets (PEM).") var kubeletClientCertificate: String?
    @Option(help: "Private key for --kubelet-client-certificate.") var kubeletClientKey: String?
    @Option(help: "CA bundle for verifying kubelets' certificates; by default any is accepted.")
    var kubeletCertificateAuthority: String?

    func apply(to configuration: inout APIServer.Configuration, _ files: CertificateFiles) throws {
        var tls = TLSClientConfiguration(trust: .anyone)
        if let path = self.kubeletCertificateAuthority {
            tls.trust = .authorities(pem: try RequiredFile.read(path, flag: "--kubelet-certificate-authority"))
        }
        if self.kubeletClientCertificate != nil || self.kubeletClientKey != nil {
            tls.certificate = try files.certificate(
                (self.kubeletClientCertificate, "--kubelet-client-certificate"),
                key: (self.kubeletClientKey, "--kubelet-client-key")
            )
        }
        configuration.kubeletClient = tls
    }
}

internal import APIServer
internal import ArgumentParser
internal import Core
internal import Identity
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
    @Option(help: "The URLs of an etcd cluster, separated by commas.") var etcdServers: String?
    @Option(help: "CA bundle for verifying etcd (PEM).") var etcdCafile: String?
    @Option(help: "Client certificate for etcd (PEM).") var etcdCertfile: String?
    @Option(help: "Private key for --etcd-certfile.") var etcdKeyfile: String?
    @Option(help: "Listen address.") var bindAddress = "0.0.0.0"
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
    @OptionGroup var features: FeatureGateFlags
    @Option(help: "EncryptionConfiguration file: the resources encrypted at rest and their providers.")
    var encryptionProviderConfig: String?
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        let logger = self.logging.logger()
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
        configuration.addresses = [.tcp(host: self.bindAddress, port: self.securePort)]
        configuration.advertiseAddress = self.advertiseAddress
        configuration.encryptionProviderConfig = self.encryptionProviderConfig
        try await self.tokens.apply(to: &configuration)
        try self.services.apply(to: &configuration)
        try self.kubelets.apply(to: &configuration, files)
        try self.access.apply(to: &configuration)
        try self.admission.options().apply(to: &configuration)
        try self.aggregation.apply(to: &configuration, files)
        try self.requests.apply(to: &configuration)
        configuration.features = try self.features.gates()
        let settings = configuration
        try await ComponentRun.supervised("apiserver", logger: logger, following: files) {
            try await self.withStore(files, logger: logger) { store in
                try await APIServer(configuration: settings, store: store, logger: logger).run()
            }
        }
    }

    func validate() throws {
        if (self.dataDir == nil) == (self.etcdServers == nil) {
            throw ValidationError("one of --data-dir and --etcd-servers is needed")
        }
    }

    /// Opens the store, and closes it however `body` ends.
    private func withStore(
        _ files: CertificateFiles,
        logger: Logger,
        _ body: @escaping @Sendable (any KeyValueStore) async throws -> Void
    ) async throws {
        if let directory = self.dataDir {
            let member = try await StoreMember.open(dataDirectory: directory, logger: logger)
            try await Self.run(
                {
                    try await withThrowingTaskGroup(of: Void.self) { group in
                        group.addPart("store") { try await member.waitForEnd() }
                        group.addPart("API server") { try await body(member) }
                        try await group.next()
                    }
                },
                then: { await member.shutdown() }
            )
        } else {
            let etcd = try self.etcdStore(files, logger)
            let keys = APIServer.keys
            let store = CachedStore(etcd, start: keys.start, end: keys.end, logger: logger)
            try await Self.run({ try await store.run { try await body(store) } }, then: { await etcd.shutdown() })
        }
    }

    private static func run(_ body: () async throws -> Void, then end: () async -> Void) async throws {
        do {
            try await body()
        } catch {
            await end()
            throw error
        }
        await end()
    }

    private func etcdStore(_ files: CertificateFiles, _ logger: Logger) throws -> EtcdStore {
        let urls = try (self.etcdServers ?? "").split(separator: ",").map { try ListenURL(String($0)) }
        var tls: TLSClientConfiguration?
        if urls.contains(where: \.isSecure) {
            tls = TLSClientConfiguration(
                trust: .authorities(pem: try RequiredFile.read(self.etcdCafile, flag: "--etcd-cafile"))
            )
            if self.etcdCertfile != nil || self.etcdKeyfile != nil {
                tls?.certificate = try files.certificate(
                    (self.etcdCertfile, "--etcd-certfile"),
                    key: (self.etcdKeyfile, "--etcd-keyfile")
                )
            }
        }
        return try EtcdStore(endpoints: urls.map(\.endpoint), tls: tls, logger: logger)
    }
}

internal import APIServer
internal import ArgumentParser
internal import Core
internal import Envtest
internal import Identity
internal import KubernetesClient
internal import Logging
internal import Node
internal import NodeConfiguration
internal import Settings
internal import Store
internal import Supervision
internal import Transport

/// `martlet apiserver`: the API server on an etcd cluster, or on a store of its own.
struct APIServerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "apiserver",
        abstract: "Run the API server alone, on an etcd cluster or on a store of its own."
    )

    @Option(help: "Data directory of the embedded store, used without --etcd-servers.") var dataDir: String?
    @Option(help: "Size of the embedded store in bytes, above which writes are refused.") var quotaBackendBytes: Int?
    @Option(help: "Listen address; by default all of the IP families of services.") var bindAddress: String?
    @Option(help: "Serving certificate (PEM).") var tlsCertFile: String?
    @Option(help: "Private key for --tls-cert-file.") var tlsPrivateKeyFile: String?
    @Option(
        help: "Directory with apiserver.crt and apiserver.key, used without --tls-cert-file. Missing ones are made."
    )
    var certDir: String?
    @Option(help: "Allow privileged containers. Only true is supported: Pod Security can forbid them.")
    var allowPrivileged = true
    @Option(help: "CA bundle for verifying client certificates (PEM).") var clientCaFile: String?
    @Option(help: "Address at which the API server is advertised to the cluster; by default the machine's.")
    var advertiseAddress: String?
    @OptionGroup var kubelets: APIServerKubeletFlags
    @OptionGroup var aggregation: AggregationFlags
    @OptionGroup var features: FeatureGateFlags
    @Option(help: "CIDR ranges for Service cluster IPs: one per IP family, separated by a comma.")
    var serviceClusterIpRange = "10.96.0.0/12"
    @Option(help: "Private key for signing service account tokens.") var serviceAccountSigningKeyFile: String?
    @Option(help: "Keys or certificates to verify service account tokens; default: the signing key. Repeatable.")
    var serviceAccountKeyFile: [String] = []
    @Flag(help: "Accept bootstrap tokens from Secrets of type bootstrap.kubernetes.io/token.")
    var enableBootstrapTokenAuth = false
    @OptionGroup var settings: SettingFlags<StandaloneAPIServer>
    @OptionGroup(title: "For tests") var simulation: SimulationFlags
    @OptionGroup var logging: ComponentLoggingFlags

    func run() async throws {
        let logger = self.logging.logger(component: "apiserver")
        let files = CertificateFiles(logger)
        let settings = try self.settings.document.checked()
        var configuration = APIServer.Configuration(
            tls: TLSServerConfiguration(
                certificate: try self.certificate(files),
                clientCAPEM: try self.clientCaFile.map { try RequiredFile.read($0, flag: "--client-ca-file") },
                clientCertificates: self.clientCaFile == nil ? .none : .unverified
            )
        )
        configuration.files.clientAuthority = self.clientCaFile
        let any = self.serviceClusterIpRange.contains(":") ? "::" : "0.0.0.0"
        configuration.addresses = [.tcp(host: self.bindAddress ?? any, port: settings.apiServer.port)]
        configuration.advertiseAddress =
            self.advertiseAddress.flatMap { Self.isSpecific($0) ? $0 : nil } ?? self.defaultAdvertiseAddress
        configuration.serviceCIDRs = self.serviceClusterIpRange.split(separator: ",").map(String.init)
        configuration.serviceAccountKey = try await self.serviceAccountKey()
        configuration.takesBootstrapTokens = self.enableBootstrapTokenAuth
        configuration.features = try self.features.gates(logger: logger)
        try self.kubelets.apply(to: &configuration, files)
        try self.aggregation.apply(to: &configuration, files)
        try settings.apiServer.apply(to: &configuration)
        settings.history.apply(to: &configuration, quotaBytes: self.quotaBackendBytes.map { Int64($0) })
        let simulate = try self.simulation(for: &configuration, port: settings.apiServer.port, logger: logger)
        try await ComponentRun.supervised("apiserver", logger: logger, following: files) { [configuration] in
            try await self.withStore(settings.etcd, files: files, logger: logger) { store in
                let serve: @Sendable () async throws -> Void = {
                    try await APIServer(configuration: configuration, store: store, logger: logger).run()
                }
                guard let simulate else { return try await serve() }
                try await race(serve, against: simulate)
            }
        }
    }

    private func certificate(_ files: CertificateFiles) throws -> RenewableCertificate {
        guard self.tlsCertFile == nil, self.tlsPrivateKeyFile == nil, let directory = self.certDir else {
            return try files.certificate(
                (self.tlsCertFile, "--tls-cert-file"),
                key: (self.tlsPrivateKeyFile, "--tls-private-key-file")
            )
        }
        let addresses = [self.bindAddress, self.advertiseAddress].compactMap(\.self).filter(Self.isSpecific)
        let own = try ServingCertificateFiles(in: directory, for: addresses)
        return try files.certificate((own.certificatePath, "--cert-dir"), key: (own.keyPath, "--cert-dir"))
    }

    /// The address that kube-apiserver chooses: the one that it binds, if others can reach that, or else the machine's.
    private var defaultAdvertiseAddress: String {
        if let bound = self.bindAddress, IPAddress(bound)?.isGlobalUnicast == true { return bound }
        let family = CIDR(self.serviceClusterIpRange.cut(at: ",").head)?.family ?? .ipv4
        return NodeAddress.detect(family)?.description ?? "127.0.0.1"
    }

    private static func isSpecific(_ address: String) -> Bool {
        IPAddress(address).map { $0.specialRange != .unspecified } ?? false
    }

    /// Returns the work that the flags for tests ask for, and gives it a token; nil if they ask for none.
    private func simulation(
        for configuration: inout APIServer.Configuration,
        port: Int,
        logger: Logger
    ) throws -> (@Sendable () async throws -> Void)? {
        guard self.simulation.runsControllers else { return nil }
        let token = RandomText.token()
        var tokens = try configuration.staticTokens ?? StaticTokens(csv: "")
        tokens.add(token, ofAdministrator: "system:kube-controller-manager")
        configuration.staticTokens = tokens
        let host = self.bindAddress.flatMap { Self.isSpecific($0) ? $0 : nil } ?? "127.0.0.1"
        // The server is this very process, whose certificate need not name that address.
        let server = ClientConfiguration(
            endpoint: .tcp(host: host, port: port),
            tls: TLSClientConfiguration(trust: .anyone),
            token: token,
            userAgent: UserAgent.of("controller-manager")
        )
        let cluster = SimulatedCluster(
            nodeCount: self.simulation.simulatedNodes,
            caPEM: configuration.tls.certificateChainPEM,
            features: configuration.features,
            logger: logger
        )
        return { try await cluster.run(on: server) }
    }

    func validate() throws {
        guard self.allowPrivileged else {
            throw ValidationError("--allow-privileged=false is not supported: enforce Pod Security's baseline instead")
        }
        if (self.dataDir == nil) == (self.settings.document[\.etcd.$servers] == nil) {
            throw ValidationError("one of --data-dir and --etcd-servers is needed")
        }
        if let quotaBackendBytes, self.dataDir == nil || quotaBackendBytes < 16 << 20 {
            throw ValidationError("--quota-backend-bytes needs --data-dir, and is at least \(16 << 20)")
        }
        if let quotaBackendBytes, let bytes = self.settings.document[\.history.$maxBytes], bytes > quotaBackendBytes / 2
        {
            throw ValidationError("--history-max-bytes \(bytes) is above half of --quota-backend-bytes")
        }
        if !self.serviceAccountKeyFile.isEmpty, self.serviceAccountSigningKeyFile == nil {
            throw ValidationError("--service-account-key-file needs --service-account-signing-key-file")
        }
        // As for kube-apiserver, an unspecified address stands for the default.
        if let address = self.advertiseAddress,
            IPAddress(address).map({ $0.isGlobalUnicast || $0.specialRange == .unspecified }) != true
        {
            throw ValidationError(
                "--advertise-address \(address) cannot be an endpoint of the kubernetes Service: "
                    + "give an IP address that is not loopback, link-local or multicast, or leave the flag out"
            )
        }
    }

    private func serviceAccountKey() async throws -> ServiceAccountKey? {
        guard let path = self.serviceAccountSigningKeyFile else { return nil }
        let pem = try RequiredFile.read(path, flag: "--service-account-signing-key-file")
        let others = try self.serviceAccountKeyFile.map {
            try RequiredFile.read($0, flag: "--service-account-key-file")
        }
        return try await ServiceAccountKey(privateKeyPEM: pem, verification: others)
    }

    /// Opens the store, and closes it however `body` ends.
    private func withStore(
        _ etcd: ExternalStore,
        files: CertificateFiles,
        logger: Logger,
        _ body: @escaping @Sendable (any KeyValueStore) async throws -> Void
    ) async throws {
        if !etcd.servers.isEmpty {
            return try await etcd.run(files, logger: logger) { client in
                // After a power cut, etcd may come up later than the API server.
                _ = try await StoreError.retrying(clock: SystemWallClock(), logger: logger, client.currentRevision)
            } _: { store, _ in
                try await body(store)
            }
        }
        var configuration = StoreMemberConfiguration.embedded(dataDirectory: self.dataDir ?? "")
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

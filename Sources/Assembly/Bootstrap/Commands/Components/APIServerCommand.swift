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
        configuration.features = try self.features.gates()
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
    }

    /// Opens the store, and closes it however `body` ends.
    private func withStore(
        _ files: CertificateFiles,
        logger: Logger,
        _ body: @escaping @Sendable (any KeyValueStore) async throws -> Void
    ) async throws {
        if let etcd = try self.etcd.store() { return try await etcd.run(files, logger: logger, body) }
        let member = try await StoreMember.open(dataDirectory: self.dataDir ?? "", logger: logger)
        let result = await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("store") { try await member.waitForEnd() }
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

/// The kube-apiserver flags for the cluster IP and NodePort ranges.
struct APIServerServiceFlags: ParsableArguments {
    @Option(help: "CIDR ranges for Service cluster IPs: one per IP family, separated by a comma.")
    var serviceClusterIpRange = "10.96.0.0/12"
    @Option(help: "NodePort range, as 30000-32767 or 30000+100.")
    var serviceNodePortRange = "30000-32767"

    func apply(to configuration: inout APIServer.Configuration) throws {
        configuration.serviceCIDRs = self.serviceClusterIpRange.split(separator: ",").map(String.init)
        guard let ports = Self.ports(self.serviceNodePortRange) else {
            let text = "--service-node-port-range: \"\(self.serviceNodePortRange)\" is not a port range"
            throw BootstrapError(.badOption, text)
        }
        configuration.serviceNodePorts = ports
    }

    /// Reads the first port and the last, the first and how many follow it, or one alone.
    static func ports(_ text: String) -> ClosedRange<Int>? {
        let isCounted = text.contains("+")
        let parts = text.split(separator: isCounted ? "+" : "-", omittingEmptySubsequences: false)
        let numbers = parts.compactMap { UInt16($0).map(Int.init) }
        guard (1...2).contains(parts.count), numbers.count == parts.count, let first = numbers.first, first > 0,
            let second = numbers.last
        else { return nil }
        let last = isCounted ? first + second : second
        return first <= last && last <= Int(UInt16.max) ? first...last : nil
    }
}

/// The tokens of service accounts: the flags of kube-apiserver.
struct APIServerTokenFlags: ParsableArguments {
    @Option(help: "Private key for signing service account tokens.") var serviceAccountSigningKeyFile: String?
    @Option(help: "Keys or certificates to verify service account tokens; default: the signing key. Repeatable.")
    var serviceAccountKeyFile: [String] = []
    @Option(help: "Issuer of service account tokens. Repeatable: new tokens carry the first, all are accepted.")
    var serviceAccountIssuer = ["https://kubernetes.default.svc.cluster.local"]
    @Option(help: "Advertised JWKS URI for verifying service account tokens; by default at the issuer.")
    var serviceAccountJwksUri: String?

    func applyIssuers(to configuration: inout APIServer.Configuration) {
        configuration.serviceAccountIssuers = self.serviceAccountIssuer
        configuration.serviceAccountKeysURL = self.serviceAccountJwksUri
    }

    func apply(to configuration: inout APIServer.Configuration) async throws {
        self.applyIssuers(to: &configuration)
        guard let path = self.serviceAccountSigningKeyFile else { return }
        let pem = try RequiredFile.read(path, flag: "--service-account-signing-key-file")
        let others = try self.serviceAccountKeyFile.map {
            try RequiredFile.read($0, flag: "--service-account-key-file")
        }
        configuration.serviceAccountKey = try await ServiceAccountKey(privateKeyPEM: pem, verification: others)
    }

    func validate() throws {
        if !self.serviceAccountKeyFile.isEmpty, self.serviceAccountSigningKeyFile == nil {
            throw ValidationError("--service-account-key-file needs --service-account-signing-key-file")
        }
        if let url = self.serviceAccountJwksUri, !url.hasPrefix("https://") {
            throw ValidationError("service-account-jwks-uri requires https scheme, parsed as: \(url)")
        }
    }
}

/// The kube-apiserver flags for request concurrency, timeouts and audit logging.
struct RequestFlags: ParsableArguments {
    @Option(help: "Request timeout, as 1m0s; watches and streams are exempt.") var requestTimeout = "1m0s"
    @Option(help: "Limit on in-flight reads; added to the next flag, the seats that priority levels share.")
    var maxRequestsInflight = 400
    @Option(help: "Limit on in-flight writes.") var maxMutatingRequestsInflight = 200
    @Option(help: "Time to keep serving, with /readyz failing, after being told to stop, as 10s.")
    var shutdownDelayDuration = "0s"
    @OptionGroup var audit: AuditFlags

    func apply(to configuration: inout APIServer.Configuration) throws {
        configuration.requestTimeout = try Self.duration(self.requestTimeout, flag: "--request-timeout")
        configuration.shutdownDelay = try Self.duration(self.shutdownDelayDuration, flag: "--shutdown-delay-duration")
        guard configuration.requestTimeout > .zero else {
            throw BootstrapError(.badOption, "--request-timeout must be greater than zero")
        }
        guard self.maxRequestsInflight >= 0, self.maxMutatingRequestsInflight >= 0,
            self.maxRequestsInflight + self.maxMutatingRequestsInflight > 0
        else { throw BootstrapError(.badOption, "--max-requests-inflight must allow at least one request") }
        configuration.requestsInflightMax = self.maxRequestsInflight
        configuration.mutatingRequestsInflightMax = self.maxMutatingRequestsInflight
        configuration.audit = try self.audit.configuration()
    }

    private static func duration(_ text: String, flag: String) throws -> Duration {
        guard let nanoseconds = DurationText.decode(text), nanoseconds >= 0 else {
            throw BootstrapError(.badOption, "\(flag): \"\(text)\" is not a duration")
        }
        return .nanoseconds(nanoseconds)
    }
}

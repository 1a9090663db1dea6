internal import ArgumentParser
internal import Core
internal import Identity
internal import Store
internal import Supervision
internal import Transport

/// `martlet store`: an etcd-compatible server, alone or as a member of a cluster.
struct StoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "store",
        abstract: "Run the store alone: etcd v3 over gRPC."
    )

    @Option(help: "Data directory for the log and state.") var dataDir: String
    @Option(help: "The member's name.") var name = "default"
    @Option(help: "Listen URLs for clients, separated by commas.") var listenClientUrls = "http://127.0.0.1:2379"
    @Option(help: "URLs advertised to clients; by default --listen-client-urls.") var advertiseClientUrls: String?
    @Option(help: "Further http:// URLs for /metrics and the health checks alone.") var listenMetricsUrls = ""
    @Option(help: "Storage quota in bytes, above which writes are refused.") var quotaBackendBytes: Int?
    @Flag(help: "Restart as a single-member cluster from local data. For a lost cluster or a damaged log.")
    var forceNewCluster = false
    @OptionGroup(title: "Client TLS") var clientTLS: StoreTLSFlags
    @OptionGroup(title: "Cluster") var cluster: StoreClusterFlags
    @OptionGroup(title: "Users") var auth: StoreAuthFlags
    @OptionGroup(title: "Logging") var logging: ComponentLoggingFlags

    func run() async throws {
        let logger = self.logging.logger(component: "store")
        let files = CertificateFiles(logger)
        let urls = self.listenClientUrls.split(separator: ",").map(String.init)
        let listen = try urls.map { try HTTPURL(flag: $0) }
        var configuration = StoreServer.Configuration(
            listen: listen.map(\.endpoint),
            tls: try self.clientTLS.server(isNeeded: listen.contains(where: \.isSecure), files)
        )
        configuration.listenForMetrics = try self.listenMetricsUrls.split(separator: ",").map { text in
            let url = try HTTPURL(flag: String(text))
            guard !url.isSecure else { throw ValidationError("--listen-metrics-urls: \(text) must be an http:// URL") }
            return url.endpoint
        }
        configuration.name = self.name
        configuration.advertisedURLs = self.advertiseClientUrls?.split(separator: ",").map(String.init) ?? urls
        var member = StoreMemberConfiguration(dataDirectory: self.dataDir)
        if let quotaBackendBytes { member.quotaBytes = quotaBackendBytes }
        member.forcesNewCluster = self.forceNewCluster
        member.forcesAsEtcd = true
        member.startCommand = CommandLine.arguments.joined(separator: " ")
        member.cluster = try self.cluster.configuration(
            name: self.name,
            clientURLs: configuration.advertisedURLs,
            files
        )
        member.auth = try await self.auth.configuration(trustsCommonNames: self.clientTLS.clientCertAuth)
        let peers = try self.cluster.listeners()
        configuration.listenToPeers = peers.map(\.endpoint)
        configuration.peerTLS = try self.cluster.serverTLS(isNeeded: peers.contains(where: \.isSecure), files)
        let settings = (configuration, member)
        try await ComponentRun.untilSignalled(following: files) {
            try await StoreServer.run(settings.0, member: settings.1, logger: logger)
        }
    }
}

/// etcd's flags for the certificate that clients see.
struct StoreTLSFlags: ParsableArguments {
    @Option(help: "Serving certificate (PEM).") var certFile: String?
    @Option(help: "Private key for --cert-file.") var keyFile: String?
    @Option(help: "CA bundle for verifying client certificates (PEM).") var trustedCaFile: String?
    @Flag(help: "Refuse clients without a certificate.") var clientCertAuth = false

    func server(isNeeded: Bool, _ files: CertificateFiles) throws -> TLSServerConfiguration? {
        guard isNeeded else { return nil }
        return TLSServerConfiguration(
            certificate: try files.certificate((self.certFile, "--cert-file"), key: (self.keyFile, "--key-file")),
            clientCAPEM: try self.trustedCaFile.map { try RequiredFile.read($0, flag: "--trusted-ca-file") },
            clientCertificates: self.clientCertAuth ? .required : .optional
        )
    }
}

internal import ArgumentParser
internal import Controllers
internal import Core
internal import Identity
internal import KubernetesClient
internal import NodeConfiguration
internal import Settings
internal import Supervision

/// `martlet controller-manager`.
struct ControllerManagerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "controller-manager",
        abstract: "Run the controllers alone."
    )

    @OptionGroup var clientFlags: ClientFlags
    @Option(help: "Root CA bundle with which pods verify the API server.") var rootCaFile: String
    @Option(help: "CIDR ranges for pod IPs: one per IP family, separated by a comma.")
    var clusterCidr = "10.244.0.0/16"
    @Option(help: "CA certificate for signing CertificateSigningRequests.") var clusterSigningCertFile: String?
    @Option(help: "Private key for --cluster-signing-cert-file.") var clusterSigningKeyFile: String?
    @OptionGroup var settings: SettingFlags<StandaloneControllers>
    @Option(help: "Run each controller under its own service account: true or false.")
    var useServiceAccountCredentials = false
    @OptionGroup var serving: SecureServingFlags
    @OptionGroup var features: FeatureGateFlags
    @OptionGroup var logging: ComponentLoggingFlags

    func run() async throws {
        let logger = self.logging.logger(component: "controller-manager")
        let files = CertificateFiles(logger)
        let server = try self.clientFlags.configuration("controller-manager", files)
        var configuration = ControllerManager.Configuration(
            client: try KubernetesClient(server, logger: logger),
            rootCAPEM: try RequiredFile.read(self.rootCaFile, flag: "--root-ca-file"),
            seed: .random(in: 0...UInt64.max),
            logger: logger
        )
        if self.useServiceAccountCredentials {
            configuration.accountConnections = try HTTPAPITransport(server.anonymous, logger: logger)
        }
        configuration.features = try self.features.gates(logger: logger)
        configuration.clusterCIDRs =
            self.clusterCidr.isEmpty ? [] : try [CIDR](networks: self.clusterCidr, flag: "--cluster-cidr")
        try self.settings.document.checked().controllers.apply(to: &configuration)
        if let path = self.clusterSigningCertFile {
            configuration.signingAuthority = try CertificateAuthority(
                certificatePEM: try RequiredFile.read(path, flag: "--cluster-signing-cert-file"),
                privateKeyPEM: try RequiredFile.read(self.clusterSigningKeyFile, flag: "--cluster-signing-key-file")
            )
        }
        configuration.leaderElectionIdentity = LeaderIdentity.make()
        let manager = ControllerManager(configuration)
        let place = try self.serving.place(standardPort: ComponentServer.controllerManagerPort, files: files)
        let metrics = ComponentServer(
            name: "kube-controller-manager",
            client: configuration.client,
            clock: configuration.clock,
            logger: logger
        )
        try await ComponentRun.supervised("controller-manager", logger: logger, following: files) {
            try await metrics.serve(at: place) { try await manager.run() }
        }
    }
}

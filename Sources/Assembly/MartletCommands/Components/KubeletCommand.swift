internal import ArgumentParser
internal import Cluster
internal import Kubelet
internal import Logging

/// `martlet kubelet`.
struct KubeletCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "kubelet",
        abstract: "Run the kubelet alone, on any CRI runtime."
    )

    @Option(help: "Kubeconfig with the API server's address and node credentials; without it, only static pods.")
    var kubeconfig: String?
    @Option(help: "KubeletConfiguration file; flags override its fields.")
    var config: String?
    @OptionGroup var flags: KubeletFlags
    @OptionGroup var logging: ComponentLoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let logger = self.logging.logger(component: "kubelet")
        guard let path = self.config else { return try await self.serve(logger) }
        let file = try KubeletConfigurationFile(path: path)
        if !file.fieldsWithoutEffect.isEmpty {
            let names = file.fieldsWithoutEffect.joined(separator: ", ")
            logger.warning("ignoring unsupported KubeletConfiguration fields", metadata: ["fields": "\(names)"])
        }
        let flags = CommandLine.arguments.drop { $0 != Self.configuration.commandName }.dropFirst()
        try await Self.make(file.arguments + flags).serve(logger)
    }

    /// Parses the flags. If one is given twice, the last value counts.
    static func make(_ flags: [String]) throws -> KubeletCommand { try Self.parse(flags) }

    private func serve(_ logger: Logger) async throws {
        let files = CertificateFiles(logger)
        var settings = try self.flags.settings(logger: logger)
        settings.serverCertificate = try self.flags.certificates.servingCertificate(files)
        settings.clientCAPath = self.flags.certificates.clientCaFile
        let ready = settings
        guard let kubeconfig = self.kubeconfig else {
            guard self.flags.certificates.bootstrapKubeconfig == nil else {
                throw ValidationError("--bootstrap-kubeconfig needs --kubeconfig, where the credentials are written")
            }
            return try await ComponentRun.supervised("kubelet", logger: logger, following: files) {
                try await Kubelet(configuration: ready, client: nil, logger: logger).run()
            }
        }
        let credentials = self.flags.certificates.credentials(kubeconfig: kubeconfig, ready)
        try await ComponentRun.supervised("kubelet", logger: logger, following: files) {
            let own = try await KubeletCredentials(credentials, nodeName: ready.nodeName, logger: logger)
            try await Kubelet(configuration: ready, credentials: own, logger: logger).run()
        }
    }
}

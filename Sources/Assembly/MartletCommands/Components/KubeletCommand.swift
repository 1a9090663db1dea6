internal import ArgumentParser
internal import Kubelet
internal import Linux
internal import Logging
internal import NodeConfiguration
internal import Reporting
internal import Settings
internal import Supervision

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
    @OptionGroup var flags: SettingFlags<StandaloneKubelet>
    @OptionGroup var logging: ComponentLoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let logger = self.logging.logger(component: "kubelet")
        let section = try self.section(logger)
        section.featureGates.warnOfThoseWithoutEffect(on: logger)
        let files = CertificateFiles(logger)
        var configuration = try section.configuration()
        if section.tlsCertFile != nil || section.tlsPrivateKeyFile != nil {
            configuration.serverCertificate = try files.certificate(
                (section.tlsCertFile, section.$tlsCertFile.flag),
                key: (section.tlsPrivateKeyFile, section.$tlsPrivateKeyFile.flag)
            )
        }
        guard let kubeconfig = self.kubeconfig else {
            guard section.bootstrapKubeconfig == nil else {
                throw ValidationError("--bootstrap-kubeconfig needs --kubeconfig, where the credentials are written")
            }
            return try await ComponentRun.supervised("kubelet", logger: logger, following: files) { [configuration] in
                try await Kubelet(configuration: configuration, client: nil, logger: logger).run()
            }
        }
        var options = KubeletCredentials.Options(
            kubeconfigPath: kubeconfig,
            certificateDirectory: configuration.certificateDirectory ?? ""
        )
        options.bootstrapKubeconfigPath = section.bootstrapKubeconfig
        options.rotates = section.rotateCertificates
        try await ComponentRun.supervised("kubelet", logger: logger, following: files) { [configuration, options] in
            let own = try await KubeletCredentials(options, nodeName: configuration.nodeName, logger: logger)
            try await Kubelet(configuration: configuration, credentials: own, logger: logger).run()
        }
    }

    /// Returns the settings of the flags and of the file.
    private func section(_ logger: Logger) throws -> KubeletSection {
        guard let path = self.config else { return try self.flags.document.checked().kubelet }
        let file: (document: SettingsDocument<StandaloneKubelet>, ignored: [String])
        do {
            file = try StandaloneKubelet.read(Files.read(path), from: path, flags: self.flags.document)
        } catch {
            throw BootstrapError(.file, "--config \(path): \(error)")
        }
        if !file.ignored.isEmpty {
            let names = file.ignored.joined(separator: ", ")
            logger.warning("ignoring unsupported KubeletConfiguration fields", metadata: ["fields": "\(names)"])
        }
        return try file.document.checked().kubelet
    }
}

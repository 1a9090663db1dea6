internal import ArgumentParser
internal import Identity
internal import KubernetesClient
internal import Logging
internal import Node
internal import Supervision
internal import Transport

/// The flags for a component's connection to the API server.
struct ClientFlags: ParsableArguments {
    @Option(help: "Kubeconfig with the API server's address and this component's credentials.")
    var kubeconfig: String

    /// Makes a client with the component's name in its user agent. Throws if the kubeconfig is unusable.
    func client(_ component: String, files: CertificateFiles, logger: Logger) throws -> KubernetesClient {
        try KubernetesClient(self.configuration(component, files), logger: logger)
    }

    /// The client configuration: the API server's address, and a certificate that is reloaded when it changes.
    func configuration(_ component: String, _ files: CertificateFiles) throws -> ClientConfiguration {
        let connection = try Kubeconfig.connection(at: self.kubeconfig)
        var configuration = try ClientConfiguration(connection, userAgent: UserAgent.of(component))
        if let pair = connection.clientKeyPair {
            configuration.tls?.certificate = try files.follow { [kubeconfig = self.kubeconfig] in
                try Kubeconfig.connection(at: kubeconfig).clientKeyPair ?? pair
            }
        }
        return configuration
    }
}

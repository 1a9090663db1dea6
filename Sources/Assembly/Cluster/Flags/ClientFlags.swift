internal import ArgumentParser
package import Identity
package import KubernetesClient
package import Logging
internal import Transport

/// The flags for a component's connection to the API server.
package struct ClientFlags: ParsableArguments {
    @Option(help: "Kubeconfig with the API server's address and this component's credentials.")
    var kubeconfig: String

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// Makes a client with the component's name in its user agent. Throws if the kubeconfig is unusable.
    package func client(_ component: String, files: CertificateFiles, logger: Logger) throws -> KubernetesClient {
        try KubernetesClient(self.configuration(component, files), logger: logger)
    }

    /// The client configuration: the API server's address, and a certificate that is reloaded when it changes.
    package func configuration(_ component: String, _ files: CertificateFiles) throws -> ClientConfiguration {
        let connection = try Self.connection(self.kubeconfig)
        var configuration = try ClientConfiguration(connection, userAgent: UserAgent.of(component))
        if let pair = connection.clientKeyPair {
            configuration.tls?.certificate = try files.follow { [kubeconfig = self.kubeconfig] in
                try Self.connection(kubeconfig).clientKeyPair ?? pair
            }
        }
        return configuration
    }

    /// Reads the current context of a kubeconfig file. Relative paths in it start at the file's directory.
    package static func connection(_ path: String) throws -> Kubeconfig.Connection {
        let directory = path.split(separator: "/", omittingEmptySubsequences: false).dropLast()
        return try Kubeconfig(path: path)
            .connection(directory: directory.isEmpty ? "." : directory.joined(separator: "/"))
    }
}

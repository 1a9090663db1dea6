internal import Identity
internal import KubernetesClient
internal import Linux
package import Logging
internal import Reporting
internal import Supervision

/// The directory of an API server for tests (`martlet envtest serve`), with its store, its keys and a kubeconfig.
package struct TestServerFiles: Sendable {
    private let directory: String
    private let port: Int
    private let certificate: ServingCertificateFiles
    private let token = RandomText.token()

    /// Makes the files in a new directory below `parent`, and chooses a free port.
    package init(in parent: String) throws {
        guard let port = PortCheck.freeLoopbackPort() else {
            throw BootstrapError(.notReady, "no port is free at 127.0.0.1")
        }
        self.port = port
        self.directory = "\(Files.absolute(parent))/martlet-api-\(RandomText.token(length: 12))"
        try Files.makeRestricted(self.directory)
        self.certificate = try ServingCertificateFiles(in: self.directory, for: [])
        try Files.write(Array("\(self.token),admin,admin,system:masters\n".utf8), to: self.tokens, mode: 0o600)
    }

    private var tokens: String { self.directory + "/tokens.csv" }

    /// The flags of `martlet apiserver`. Its admission is that of envtest, where pods need no service account.
    package var flags: [String] {
        [
            "--data-dir=\(self.directory)/store", "--cert-dir=\(self.directory)", "--bind-address=127.0.0.1",
            "--secure-port=\(self.port)", "--service-account-signing-key-file=\(self.certificate.keyPath)",
            "--token-auth-file=\(self.tokens)", "--authorization-mode=RBAC",
            "--disable-admission-plugins=ServiceAccount",
        ]
    }

    /// Waits until the server is ready, and then writes a kubeconfig with all rights. Returns its path.
    package func writeKubeconfigWhenReady(logger: Logger) async throws -> String {
        let cluster = Kubeconfig.Cluster(
            server: "https://127.0.0.1:\(self.port)",
            caPEM: try RequiredFile.read(self.certificate.certificatePath)
        )
        let file = Kubeconfig(clusterName: "test", cluster: cluster, userName: "admin", user: .init(token: self.token))
        let server = try ClientConfiguration(file.connection(), userAgent: "martlet")
        try await withStepTimeout(cluster.server) { try await server.waitUntilReady(logger: logger) }
        let path = self.directory + "/kubeconfig"
        try file.write(to: path)
        return path
    }

    /// Removes the directory.
    package func remove() throws { try Files.removeTree(self.directory) }
}

internal import Core
internal import KubernetesClient
internal import Linux
internal import Logging

/// A `martlet apiserver` of this program as a child process, on a store of its own, in a directory that is removed with
/// it. No controller or node runs beside it, so that what is measured is the server alone.
final class APIBenchServer {
    private let directory: String
    private var process: ServerProcess?

    init() throws {
        self.directory = try ServerProcess.makeDirectory(for: "api")
    }

    /// Starts the server and returns when it answers.
    func start(port: Int, logger: Logger) async throws -> APITarget {
        guard let pods = CIDR("10.244.0.0/16"), let services = CIDR("10.96.0.0/12") else {
            throw BenchError(message: "the default CIDRs are invalid")
        }
        var options = ClusterOptions(
            nodeName: "bench",
            nodeAddress: "127.0.0.1",
            podRange: pods,
            serviceRange: services
        )
        options.dataDirectory = self.directory
        options.securePort = port
        let identity = try await ClusterIdentity.prepare(options, now: SystemWallClock().now(), logger: logger)
        let layout = ClusterLayout(options)
        try EncryptionKeys.make(layout.encryption)
        let arguments = [
            "apiserver", "--data-dir", layout.store, "--bind-address", "127.0.0.1", "--secure-port", String(port),
            "--tls-cert-file", "\(layout.pki)/apiserver.crt", "--tls-private-key-file", "\(layout.pki)/apiserver.key",
            "--client-ca-file", "\(layout.pki)/ca.crt", "--encryption-provider-config", layout.encryption,
            "--service-account-signing-key-file", "\(layout.pki)/sa.key",
        ]
        let process = ServerProcess("the server", program: ServerProcess.ownProgram, arguments)
        self.process = process
        try process.start()
        let target = try APITarget(
            name: "martlet",
            identity.clientConfiguration(.administrator),
            pid: process.pid,
            logger: logger
        )
        try await process.wait { (try? await target.send("GET", path: "/readyz")) != nil }
        return target
    }

    /// Ends the server and removes all that it made.
    func remove() throws {
        self.process?.stop()
        try Files.removeTree(self.directory)
    }
}

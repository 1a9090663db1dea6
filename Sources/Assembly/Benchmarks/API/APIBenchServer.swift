internal import Cluster
internal import Core
internal import KubernetesClient
internal import Linux
internal import Logging

/// A `martlet apiserver` of the measured program as a child process, on a store of its own, in a directory that is
/// removed with it. Other components run beside it only where a benchmark starts them.
final class APIBenchServer {
    private let directory: String
    /// The child processes, in the order in which they were started.
    private var processes: [ServerProcess] = []

    private init() throws {
        self.directory = try ServerProcess.makeDirectory(for: "api")
    }

    /// The path of the administrator's kubeconfig.
    var kubeconfig: String { "\(self.directory)/kubeconfig" }
    var pid: Int32 { self.processes.first?.pid ?? 0 }

    /// Starts a server, runs `body` once it answers, and then stops all processes and removes their files.
    static func with<Value>(
        port: Int,
        logger: Logger,
        _ body: (APIBenchServer) async throws -> Value
    ) async throws -> Value {
        let server = try APIBenchServer()
        defer {
            for process in server.processes.reversed() { process.stop() }
            try? Files.removeTree(server.directory)
        }
        try await server.start(port: port, logger: logger)
        return try await body(server)
    }

    /// Starts a scheduler and returns its PID. It holds no lease, so that it may be stopped for a while.
    func startScheduler() throws -> Int32 {
        try self.run(["scheduler", "--kubeconfig", self.kubeconfig, "--leader-elect", "false"]).pid
    }

    /// Starts a controller manager that waits a day for the heartbeats of nodes, and returns its PID.
    func startControllers() throws -> Int32 {
        try self.run([
            "controller-manager", "--kubeconfig", self.kubeconfig, "--root-ca-file", "\(self.directory)/pki/ca.crt",
            "--cluster-cidr", "10.128.0.0/9", "--node-monitor-grace-period", "24h",
        ]).pid
    }

    private func run(_ arguments: [String]) throws -> ServerProcess {
        let process = ServerProcess("martlet \(arguments[0])", program: MeasuredProgram.path, arguments)
        self.processes.append(process)
        try process.start()
        return process
    }

    private func start(port: Int, logger: Logger) async throws {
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
        options.kubeconfigPath = self.kubeconfig
        let identity = try await ClusterIdentity.prepare(options, now: SystemWallClock().now(), logger: logger)
        let layout = ClusterLayout(options)
        try EncryptionKeys.make(layout.encryption)
        let arguments = [
            "apiserver", "--data-dir", layout.store, "--bind-address", "127.0.0.1", "--secure-port", String(port),
            "--tls-cert-file", "\(layout.pki)/apiserver.crt", "--tls-private-key-file", "\(layout.pki)/apiserver.key",
            "--client-ca-file", "\(layout.pki)/ca.crt", "--encryption-provider-config", layout.encryption,
            "--service-account-signing-key-file", "\(layout.pki)/sa.key",
        ]
        let process = try self.run(arguments)
        try identity.writeKubeconfig()
        let configuration = identity.clientConfiguration(.administrator)
        let target = try APITarget(name: "martlet", configuration, pid: nil, logger: logger)
        try await process.wait { (try? await target.send("GET", path: "/readyz")) != nil }
        await target.shutdown()
    }
}

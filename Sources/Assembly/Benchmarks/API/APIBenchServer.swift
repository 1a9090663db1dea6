internal import ClusterPKI
internal import Core
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Transport

/// A `martlet apiserver` of the measured program as a child process, on a store of its own, in a directory that is
/// removed with it. Other components run beside it only where a benchmark starts them.
final class APIBenchServer {
    /// The place where objects are stored.
    enum Storage {
        case builtIn
        /// The built-in store with the largest quota that etcd recommends.
        case large
        /// Debian's etcd with that quota, for API servers on consecutive ports.
        case etcd(apiServers: Int)
    }

    private let program: String
    private let directory: String
    /// The child processes, in the order in which they were started.
    private(set) var processes: [ServerProcess] = []

    private init(program: String, port: Int) throws {
        self.program = program
        self.directory = try ServerProcess.makeDirectory(for: "api-\(port)")
    }

    /// The path of the administrator's kubeconfig.
    var kubeconfig: String { "\(self.directory)/kubeconfig" }
    var pid: Int32 { self.processes.first?.pid ?? 0 }

    /// Starts a server, runs `body` once it answers, and then stops all processes and removes their files.
    static func with<Value>(
        program: String = MeasuredProgram.path,
        port: Int,
        store: Storage = .builtIn,
        _ body: (APIBenchServer) async throws -> Value
    ) async throws -> Value {
        let server = try APIBenchServer(program: program, port: port)
        defer {
            for process in server.processes.reversed() { process.stop() }
            try? Files.removeTree(server.directory)
        }
        try await server.start(port: port, store: store)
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
        let process = ServerProcess("martlet \(arguments[0])", program: self.program, arguments)
        self.processes.append(process)
        try process.start()
        return process
    }

    /// Starts the store if it is a process of its own, and returns each API server's arguments for it.
    private func prepare(_ store: Storage, in directory: String, port: Int) async throws -> [[String]] {
        let large = ["--data-dir", directory, "--quota-backend-bytes", String(8 << 30)]
        switch store {
        case .builtIn: return [["--data-dir", directory]]
        case .large: return [large]
        case .etcd(let count):
            let url = "http://127.0.0.1:\(port + count)"
            let peer = "http://127.0.0.1:\(port + count + 1)"
            let urls = ["--listen-client-urls", url, "--advertise-client-urls", url, "--listen-peer-urls", peer]
            let etcd = ServerProcess("etcd", program: "/usr/bin/etcd", large + urls)
            self.processes.append(etcd)
            try etcd.start()
            let target = try StoreTarget(endpoints: [.tcp(host: "127.0.0.1", port: port + count)], pids: [])
            try await StoreCluster(processes: [etcd], target: target).waitUntilReady()
            await target.shutdown()
            return Array(repeating: ["--etcd-servers", url], count: count)
        }
    }

    private func start(port: Int, store: Storage) async throws {
        guard let pods = CIDR("10.244.0.0/16"), let services = CIDR("10.96.0.0/12") else {
            throw BenchError(message: "the default CIDRs are invalid")
        }
        let logger = BenchCluster.logger
        var options = ClusterOptions(
            nodeName: "bench",
            nodeAddress: "127.0.0.1",
            podRange: pods,
            serviceRange: services
        )
        options.dataDirectory = self.directory
        options.apiServer.port = port
        options.kubeconfig = self.kubeconfig
        let identity = try await ClusterIdentity.prepare(options, now: SystemWallClock().now(), logger: logger)
        let layout = ClusterLayout(options)
        try EncryptionKeys.make(layout.encryption)
        let arguments = [
            "apiserver", "--bind-address", "127.0.0.1",
            "--tls-cert-file", "\(layout.pki)/apiserver.crt", "--tls-private-key-file", "\(layout.pki)/apiserver.key",
            "--client-ca-file", "\(layout.pki)/ca.crt", "--encryption-provider-config", layout.encryption,
            "--service-account-signing-key-file", "\(layout.pki)/sa.key",
        ]
        try identity.writeKubeconfig()
        var configuration = identity.clientConfiguration(.administrator)
        for (port, own) in zip(port..., try await self.prepare(store, in: layout.store, port: port)) {
            let process = try self.run(arguments + own + ["--secure-port", String(port)])
            configuration.endpoint = .tcp(host: "127.0.0.1", port: port)
            let target = try APITarget(name: "martlet", configuration, pid: nil, logger: logger)
            try await process.wait { (try? await target.send("GET", path: "/readyz")) != nil }
            await target.shutdown()
        }
    }
}

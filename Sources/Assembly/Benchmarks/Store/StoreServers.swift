internal import Core
internal import Identity
internal import Linux
internal import Transport

/// Starts etcds and Martlet's stores on loopback, in a directory that is removed with them.
final class StoreServers {
    private static let firstPort = 23_790

    private let directory: String
    private var processes: [ServerProcess] = []
    private var certificates: StoreCertificates?
    private var nextPort = StoreServers.firstPort

    init() throws {
        self.directory = try ServerProcess.makeDirectory(for: "store")
    }

    /// Starts the servers of a setup and returns when they serve.
    /// - Parameter martlet: the program whose store to start; nil for Debian's etcd, which has the same flags.
    func start(martlet: String?, _ setup: StoreSetup) async throws -> StoreCluster {
        let count = setup == .members ? 3 : 1
        let ports = (0..<count).map { self.nextPort + 2 * $0 }
        self.nextPort += 2 * count
        let members = ports.map { "m\($0)=\(Self.peerURL($0))" }.joined(separator: ",")
        let certificates = setup == .secure ? try self.sharedCertificates() : nil
        let processes = ports.map { port in
            var arguments = Self.arguments(port, scheme: certificates == nil ? "http" : "https")
            arguments += self.identityArguments(at: port, members: members)
            arguments += certificates?.serverArguments ?? []
            guard let martlet else {
                return ServerProcess("etcd", program: "/usr/bin/etcd", arguments + ["--log-level", "error"])
            }
            return ServerProcess("martlet store", program: martlet, ["store"] + arguments)
        }
        self.processes += processes
        for process in processes { try process.start() }
        let target = try StoreTarget(
            endpoints: ports.map { .tcp(host: "127.0.0.1", port: $0) },
            pids: processes.map(\.pid),
            tls: certificates?.client
        )
        let restoration = RestoreBench.Tool(
            path: martlet ?? "/usr/bin/etcdctl",
            arguments: self.identityArguments(at: ports[0], members: members),
            dataDirectory: self.dataDirectory(at: ports[0])
        )
        let cluster = StoreCluster(processes: processes, target: target, restoration: restoration)
        try await cluster.waitUntilReady()
        return cluster
    }

    private func sharedCertificates() throws -> StoreCertificates {
        if let certificates { return certificates }
        let made = try StoreCertificates(in: self.directory)
        self.certificates = made
        return made
    }

    private static func peerURL(_ port: Int) -> String { "http://127.0.0.1:\(port + 1)" }

    private static func arguments(_ port: Int, scheme: String) -> [String] {
        let url = "\(scheme)://127.0.0.1:\(port)"
        return ["--listen-client-urls", url, "--advertise-client-urls", url, "--listen-peer-urls", self.peerURL(port)]
    }

    private func dataDirectory(at port: Int) -> String {
        "\(self.directory)/\(port)"
    }

    /// The flags that a server has in common with `snapshot restore`.
    private func identityArguments(at port: Int, members: String) -> [String] {
        [
            "--name", "m\(port)", "--data-dir", self.dataDirectory(at: port),
            "--initial-cluster", members, "--initial-advertise-peer-urls", Self.peerURL(port),
        ]
    }

    /// Stops all servers and removes their files.
    func remove() throws {
        for process in self.processes { process.stop() }
        try Files.removeTree(self.directory)
    }
}

internal import Core
internal import Identity
internal import Linux
internal import Logging
internal import Transport

/// Starts etcds and stores of the measured program on loopback, in a directory that is removed with them.
final class StoreServers {
    enum Program: String, CaseIterable {
        /// Debian's etcd.
        case etcd
        /// `martlet store` of the measured program.
        case martlet

        fileprivate var path: String {
            switch self {
            case .etcd: "/usr/bin/etcd"
            case .martlet: MeasuredProgram.path
            }
        }

        fileprivate var snapshotTool: String {
            switch self {
            case .etcd: "/usr/bin/etcdctl"
            case .martlet: MeasuredProgram.path
            }
        }

        /// The server-specific arguments before and after the etcd flags, which both servers understand.
        fileprivate var ownArguments: (before: [String], after: [String]) {
            switch self {
            case .etcd: ([], ["--log-level", "error"])
            case .martlet: (["store"], [])
            }
        }
    }

    private static let firstPort = 23_790

    private let directory: String
    private let logger: Logger
    private var processes: [ServerProcess] = []
    private var certificates: StoreCertificates?
    private var nextPort = StoreServers.firstPort

    init(logger: Logger) throws {
        self.logger = logger
        self.directory = try ServerProcess.makeDirectory(for: "store")
    }

    /// Starts the servers of a setup and returns when they serve.
    func start(_ program: Program, _ setup: StoreSetup) async throws -> StoreCluster {
        let count = setup == .members ? 3 : 1
        let ports = (0..<count).map { self.nextPort + 2 * $0 }
        self.nextPort += 2 * count
        let members = ports.map { "m\($0)=\(Self.peerURL($0))" }.joined(separator: ",")
        let certificates = setup == .secure ? try self.sharedCertificates() : nil
        let processes = ports.map { port in
            let own = program.ownArguments
            var arguments = Self.arguments(port, scheme: certificates == nil ? "http" : "https")
            arguments += self.identityArguments(of: program, at: port, members: members)
            arguments += certificates?.serverArguments ?? []
            return ServerProcess(program.rawValue, program: program.path, own.before + arguments + own.after)
        }
        self.processes += processes
        for process in processes { try process.start() }
        let target = try StoreTarget(
            name: program.rawValue,
            endpoints: ports.map { .tcp(host: "127.0.0.1", port: $0) },
            pids: processes.map(\.pid),
            tls: certificates?.client,
            logger: self.logger
        )
        let restoration = RestoreTrial.Tool(
            path: program.snapshotTool,
            arguments: self.identityArguments(of: program, at: ports[0], members: members),
            dataDirectory: self.dataDirectory(of: program, at: ports[0])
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

    private func dataDirectory(of program: Program, at port: Int) -> String {
        "\(self.directory)/\(program.rawValue)-\(port)"
    }

    /// The flags that a server has in common with `snapshot restore`.
    private func identityArguments(of program: Program, at port: Int, members: String) -> [String] {
        [
            "--name", "m\(port)", "--data-dir", self.dataDirectory(of: program, at: port),
            "--initial-cluster", members, "--initial-advertise-peer-urls", Self.peerURL(port),
        ]
    }

    /// Stops all servers and removes their files.
    func remove() throws {
        for process in self.processes { process.stop() }
        try Files.removeTree(self.directory)
    }
}

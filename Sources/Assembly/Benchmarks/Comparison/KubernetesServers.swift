internal import Core
internal import Identity
internal import KubernetesClient
internal import Linux

/// etcd and the programs of Kubernetes as child processes, with default settings wherever those work.
final class KubernetesServers {
    private static let storeURL = "http://127.0.0.1:23890"
    private static let peerURL = "http://127.0.0.1:23891"
    private static let port = "23892"

    let directory: String
    private let programs: String?
    private var processes: [ServerProcess] = []

    private init(programs: String?) throws {
        self.programs = programs
        self.directory = try ServerProcess.makeDirectory(for: "kubernetes", mode: 0o711)
    }

    /// The path of the administrator's kubeconfig.
    var kubeconfig: String { self.directory + "/kubeconfig" }

    /// The meter of etcd and kube-apiserver, which together do the work of Martlet's API server.
    var meter: ProcessMeter { ProcessMeter(pid: self.processes[0].pid, forks: [self.processes[1].pid]) }

    /// Finds a program in a directory, or else on the PATH.
    private static func path(of name: String, in programs: String?) throws(BenchError) -> String {
        let directories = "\(programs ?? ""):\(CurrentProcess.environment("PATH") ?? "")".split(separator: ":")
        guard let path = directories.map({ "\($0)/\(name)" }).first(where: Files.exists) else {
            throw BenchError(message: "\(name) was not found: name its directory with --kubernetes-programs")
        }
        return path
    }

    /// Starts etcd and kube-apiserver, runs `body` once they are ready, and then removes all processes and files.
    static func with<Value>(programs: String?, _ body: (KubernetesServers) async throws -> Value) async throws -> Value
    {
        let servers = try KubernetesServers(programs: programs)
        defer {
            // kube-apiserver would wait a minute for its watchers.
            for process in servers.processes.reversed() {
                _ = process.kill()
                process.waitForEnd()
            }
            try? Files.removeTree(servers.directory)
        }
        try await servers.start()
        return try await body(servers)
    }

    /// Starts the scheduler and the controller manager.
    func startControllers() throws {
        for name in ["kube-scheduler", "kube-controller-manager"] {
            try self.run(name, ["--kubeconfig", self.kubeconfig, "--secure-port", "0"])
        }
    }

    /// Starts a further program, which ends with the others.
    @discardableResult
    func run(_ name: String, _ arguments: [String]) throws -> ServerProcess {
        let process = ServerProcess(name, program: try Self.path(of: name, in: self.programs), arguments)
        self.processes.append(process)
        try process.start()
        return process
    }

    /// Throws if a program has exited.
    func check() throws {
        for process in self.processes { try process.check() }
    }

    func makeClient() throws -> KubernetesClient {
        let configuration = try ClientConfiguration(Kubeconfig(path: self.kubeconfig).connection(), userAgent: "bench")
        return try KubernetesClient(configuration, logger: BenchCluster.logger)
    }

    private func start() async throws {
        let directory = self.directory
        let store = [
            "--data-dir", directory + "/etcd", "--listen-client-urls", Self.storeURL, "--advertise-client-urls",
            Self.storeURL, "--listen-peer-urls", Self.peerURL,
        ]
        try self.run("etcd", store)
        try await self.writeCredentials()
        let server = [
            "--etcd-servers", Self.storeURL, "--bind-address", "127.0.0.1", "--secure-port", Self.port,
            "--advertise-address", "192.0.2.1", "--authorization-mode", "Node,RBAC",
            "--kubelet-preferred-address-types", "InternalIP",
            "--tls-cert-file", "\(directory)/server.crt", "--tls-private-key-file", "\(directory)/server.key",
            "--client-ca-file", "\(directory)/ca.crt", "--service-account-issuer", "https://kubernetes.default.svc",
            "--service-account-key-file", "\(directory)/sa.pub",
            "--service-account-signing-key-file", "\(directory)/sa.key",
        ]
        let process = try self.run("kube-apiserver", server)
        let target = try APITarget(.kubernetes, kubeconfig: self.kubeconfig, meter: nil)
        try await process.wait(until: .now + .seconds(120)) {
            try? await Task.sleep(for: .milliseconds(200))
            return (try? await target.send("GET", path: "/readyz")) != nil
        }
        await target.shutdown()
        try self.check()
    }

    private func writeCredentials() async throws {
        let directory = self.directory
        let now = SystemWallClock().now()
        let authority = try CertificateAuthority(commonName: "martlet-bench", now: now)
        let profiles = [
            CertificateProfile(commonName: "server", ipAddresses: ["127.0.0.1"], usages: [.server]),
            CertificateProfile(commonName: "admin", organizations: ["system:masters"], usages: [.client]),
        ]
        for (name, profile) in zip(["server", "admin"], profiles) {
            try authority.issue(profile, now: now)
                .write(certificatePath: "\(directory)/\(name).crt", keyPath: "\(directory)/\(name).key")
        }
        let kubeconfig = """
            apiVersion: v1
            kind: Config
            clusters:
            - name: c
              cluster: {server: "https://127.0.0.1:\(Self.port)", certificate-authority: \(directory)/ca.crt}
            users: [{name: u, user: {client-certificate: \(directory)/admin.crt, client-key: \(directory)/admin.key}}]
            contexts: [{name: x, context: {cluster: c, user: u}}]
            current-context: x
            """
        let pair = try await ServiceAccountKey()
        let files = [
            "kubeconfig": kubeconfig, "ca.crt": authority.certificatePEM, "sa.key": pair.privateKeyPEM,
            "sa.pub": pair.publicKeyPEM,
        ]
        for (name, text) in files { try KeyFile.write(text, to: "\(directory)/\(name)", mode: 0o600) }
    }
}

internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Wire

/// Measures what an idle cluster writes to its disk. In the same minutes it measures etcd and kube-apiserver, with the
/// clients that keep writing in every cluster: the scheduler, the controller manager and one node's Lease.
struct IdleWrites {
    private static let peers = ["etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager"]
    /// The kubelet's interval of renewals.
    private static let heartbeat = Duration.seconds(10)
    private static let (storeURL, peerURL, port) = ("http://127.0.0.1:23890", "http://127.0.0.1:23891", "23892")

    let duration: Duration
    /// The directory of the peers' programs; those that are not in it are looked for on the PATH.
    let programs: String?

    func run(beside cluster: BenchCluster, _ report: (String) -> Void) async throws {
        let own = ProcessMeter.node(supervisor: cluster.pid)
        let directories = "\(self.programs ?? ""):\(CurrentProcess.environment("PATH") ?? "")".split(separator: ":")
        let paths = Self.peers.map { name in directories.map { "\($0)/\(name)" }.first { Files.exists($0) } }
        let missing = zip(Self.peers, paths).filter { $0.1 == nil }.map(\.0)
        guard missing.isEmpty else {
            report("idle writes: \(Self.text(try await self.rates(of: [own]) {}[0]))")
            let names = missing.joined(separator: ", ")
            return report("  not compared: \(names) not found; name their directory with --kubernetes-programs")
        }
        let directory = cluster.directory + "/peers"
        let processes = try await Self.prepare(paths.compactMap(\.self), in: directory)
        defer { for process in processes.reversed() { process.stop() } }
        let rates = try await self.compare(own, with: processes, kubeconfig: directory + "/kubeconfig")
        report("idle writes: \(Self.text(rates[0]))")
        report("  of etcd and kube-apiserver, with scheduler, controllers and a node's Lease: \(Self.text(rates[1]))")
        // A file system in memory counts nothing.
        guard rates[1] > 0 else { return report("  nothing was counted: set TMPDIR to a directory on a disk") }
        report("  Martlet writes \(rates[0] / rates[1] * 100, decimals: 1) % of that")
    }

    private func compare(_ own: ProcessMeter, with processes: [ServerProcess], kubeconfig: String) async throws
        -> [Double]
    {
        let configuration = try ClientConfiguration(Kubeconfig(path: kubeconfig).connection(), userAgent: "bench")
        let client = try KubernetesClient(configuration, logger: BenchCluster.logger)
        var lease = CoordinationV1.Lease {
            $0.metadata.namespace = "kube-node-lease"
            $0.metadata.name = "node"
            $0.spec.holderIdentity = "node"
            $0.spec.leaseDurationSeconds = 40
        }
        for process in processes.prefix(2) { try process.start() }
        try await processes[1].wait(until: .now + .seconds(120)) {
            guard let made = try? await client.create(lease) else { return false }
            lease = made
            return true
        }
        for process in processes.dropFirst(2) { try process.start() }
        // The controllers first create their default objects.
        try await Task.sleep(for: .seconds(30))
        let rates = try await self.rates(of: [own, ProcessMeter(pid: processes[0].pid, forks: [processes[1].pid])]) {
            for process in processes { try process.check() }
            lease.spec.renewTime = MetaV1.MicroTime(SystemWallClock().now())
            lease = try await client.update(lease)
        }
        await client.shutdown()
        return rates
    }

    /// Returns the bytes per second of each meter, and calls `beat` at each heartbeat.
    private func rates(of meters: [ProcessMeter], beat: () async throws -> Void) async throws -> [Double] {
        let (start, before) = (ContinuousClock.now, meters.map { $0.writtenBytes() })
        while ContinuousClock.now - start < self.duration {
            try await beat()
            try await Task.sleep(for: Self.heartbeat)
        }
        let seconds = (ContinuousClock.now - start).seconds
        return zip(meters, before).map { Double($0.writtenBytes() - $1) / seconds }
    }

    private static func text(_ rate: Double) -> String {
        "\(Int(rate * 60 / 1024)) KiB a minute, \(Int(rate * 86_400 / 1_048_576)) MiB a day"
    }

    /// Writes the files that the peers need, and returns their processes, which are not started yet.
    private static func prepare(_ paths: [String], in directory: String) async throws -> [ServerProcess] {
        let token = BootstrapToken().text
        let kubeconfig = """
            apiVersion: v1
            kind: Config
            clusters: [{name: c, cluster: {server: "https://127.0.0.1:\(Self.port)", insecure-skip-tls-verify: true}}]
            users: [{name: u, user: {token: \(token)}}]
            contexts: [{name: x, context: {cluster: c, user: u}}]
            current-context: x
            """
        try Files.makeDirectories(directory, mode: 0o700)
        try KeyFile.write(kubeconfig, to: directory + "/kubeconfig", mode: 0o600)
        try KeyFile.write("\(token),admin,1,system:masters\n", to: directory + "/tokens", mode: 0o600)
        let (key, pair) = (directory + "/sa", try await ServiceAccountKey())
        try KeyFile.write(pair.privateKeyPEM, to: key + ".key", mode: 0o600)
        try KeyFile.write(pair.publicKeyPEM, to: key + ".pub", mode: 0o600)
        let store = [
            "--data-dir", directory + "/etcd", "--listen-client-urls", Self.storeURL, "--advertise-client-urls",
            Self.storeURL, "--listen-peer-urls", Self.peerURL,
        ]
        let server = [
            "--etcd-servers", Self.storeURL, "--bind-address", "127.0.0.1", "--secure-port", Self.port,
            "--advertise-address", "192.0.2.1", "--cert-dir", directory, "--token-auth-file", directory + "/tokens",
            "--anonymous-auth=false", "--service-account-key-file", key + ".pub", "--service-account-signing-key-file",
            key + ".key",
            "--service-account-issuer", "https://kubernetes.default.svc",
        ]
        let client = ["--kubeconfig", directory + "/kubeconfig", "--secure-port", "0"]
        return [store, server, client, client].enumerated().map { place, arguments in
            ServerProcess(Self.peers[place], program: paths[place], arguments)
        }
    }
}

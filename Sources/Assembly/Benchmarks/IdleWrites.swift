internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Measures what an idle cluster writes to its disk. In the same minutes it measures etcd and kube-apiserver, with the
/// clients that keep writing in every cluster: the scheduler, the controller manager and one node's Lease.
struct IdleWrites {
    /// The kubelet's interval of renewals.
    private static let heartbeat = Duration.seconds(10)

    let duration: Duration
    /// The directory of the peers' programs; those that are not in it are looked for on the PATH.
    let programs: String?

    func run(beside cluster: BenchCluster, _ report: (String) -> Void) async throws {
        let own = ProcessMeter.node(supervisor: cluster.pid)
        do {
            for name in KubernetesServers.controlPlane { _ = try KubernetesServers.path(of: name, in: self.programs) }
        } catch {
            report("idle writes: \(Self.text(try await self.rates(of: [own]) {}[0]))")
            return report("  not compared: \(error)")
        }
        let rates = try await KubernetesServers.with(programs: self.programs) { try await self.compare(own, with: $0) }
        report("idle writes: \(Self.text(rates[0]))")
        report("  of etcd and kube-apiserver, with scheduler, controllers and a node's Lease: \(Self.text(rates[1]))")
        // A file system in memory counts nothing.
        guard rates[1] > 0 else { return report("  nothing was counted: set TMPDIR to a directory on a disk") }
        report("  Martlet writes \(rates[0] / rates[1] * 100, decimals: 1) % of that")
    }

    private func compare(_ own: ProcessMeter, with servers: KubernetesServers) async throws -> [Double] {
        let client = try servers.makeClient()
        var lease = CoordinationV1.Lease {
            $0.metadata.namespace = "kube-node-lease"
            $0.metadata.name = "node"
            $0.spec.holderIdentity = "node"
            $0.spec.leaseDurationSeconds = 40
        }
        try servers.startControllers()
        // The controllers first create their default objects.
        try await Task.sleep(for: .seconds(30))
        lease = try await client.create(lease)
        let rates = try await self.rates(of: [own, servers.meter]) {
            try servers.check()
            lease.spec.renewTime = MetaV1.MicroTime(SystemWallClock().now())
            lease = try await client.update(lease)
        }
        await client.shutdown()
        return rates
    }

    /// Returns the bytes per second of each meter, and calls `beat` at each heartbeat.
    private func rates(of meters: [ProcessMeter], beat: () async throws -> Void) async throws -> [Double] {
        let start = ContinuousClock.now
        let before = meters.map { $0.writtenBytes() }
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
}

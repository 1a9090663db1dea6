internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Measures what an idle cluster writes to its disk. Nothing is counted if TMPDIR is a file system in memory.
struct IdleWrites {
    /// The kubelet's interval of renewals.
    private static let heartbeat = Duration.seconds(10)

    let duration: Duration

    /// Measures etcd and kube-apiserver, with the clients that keep writing in every cluster: the scheduler, the
    /// controller manager and one node's Lease.
    func ofKubernetes(in programs: String?) async throws -> [Reading] {
        try await KubernetesServers.with(programs: programs) { servers in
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
            let readings = try await self.of(servers.meter) {
                try servers.check()
                lease.spec.renewTime = MetaV1.MicroTime(SystemWallClock().now())
                lease = try await client.update(lease)
            }
            await client.shutdown()
            return readings
        }
    }

    /// Measures some processes, and calls `beat` at each heartbeat.
    func of(_ meter: ProcessMeter, beat: () async throws -> Void = {}) async throws -> [Reading] {
        let start = ContinuousClock.now
        let before = meter.writtenBytes()
        while ContinuousClock.now - start < self.duration {
            try await beat()
            try await Task.sleep(for: Self.heartbeat)
        }
        let days = (ContinuousClock.now - start) / .seconds(86_400)
        return [.memory("written in a day", bytes: Int(Double(meter.writtenBytes() - before) / days))]
    }
}

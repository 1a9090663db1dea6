internal import KubernetesClient
internal import Linux
internal import Systemd

/// Compares the time that pods take to start with the two cgroup drivers.
struct CgroupDriverBench {
    /// The drivers take turns, so that a change in the machine's load affects both.
    private static let rounds = 2

    /// The number of pods for each driver.
    var pods: Int

    /// Returns the line of results, or the reason why there is none.
    func run() async throws -> String {
        let title = "pod create to Running by cgroup driver"
        guard UnitManager.system != nil else { return "\(title): skipped, because systemd does not run this machine" }
        var direct = [Duration]()
        var managed = [Duration]()
        for _ in 0..<Self.rounds {
            direct += try await self.measure("cgroupfs").values
            managed += try await self.measure("systemd").values
        }
        let base = Samples(direct).percentile(0.5)
        let systemd = Samples(managed).percentile(0.5)
        let mode = CgroupLayout(try LinuxSystemCalls().mountTable()).mode.rawValue
        return "\(title), \(mode) cgroups: p50 \(base.millisecondsText) with cgroupfs, \(systemd.millisecondsText) "
            + "with systemd, \(systemd / base * 100, decimals: 0) % of that (goal: at most 110 %)"
    }

    private func measure(_ driver: String) async throws -> Samples {
        let count = max(1, self.pods / Self.rounds)
        return try await BenchCluster.run { cluster in
            _ = try await cluster.start(["--kubelet-arg", "cgroup-driver=\(driver)"])
            try await cluster.addSampleImage()
            let client = try cluster.makeClient()
            let samples = try await PodLatency(client: client, image: cluster.sampleImage).measure(count: count) { _ in
            }
            await client.shutdown()
            return samples
        }
    }
}

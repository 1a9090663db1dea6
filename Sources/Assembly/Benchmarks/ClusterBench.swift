internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Transport

/// Starts a cluster of its own beside any other, measures it, and removes it without a trace.
struct ClusterBench {
    var image: String?
    var pods: Int
    var idle: Duration
    var rate: Duration
    var writes: IdleWrites

    /// - Parameter report: takes one line of results at a time.
    func run(_ report: @escaping @Sendable (String) -> Void) async throws {
        try await BenchCluster.run { try await self.measure($0, report) }
        report(try await CgroupDriverBench(pods: self.pods).run())
    }

    private func measure(_ cluster: BenchCluster, _ report: @Sendable (String) -> Void) async throws {
        let ready = try await cluster.start()
        report("start to ready: \(ready.millisecondsText)")
        let client = try cluster.makeClient()
        try await self.measureIdle(cluster, report)
        if self.writes.duration > .zero { try await self.writes.run(beside: cluster, report) }
        try await self.measurePods(cluster, client: client, report: report)
        try await self.measureReads(cluster, client: client, report: report)
        await client.shutdown()
    }

    private func measureIdle(_ cluster: BenchCluster, _ report: @Sendable (String) -> Void) async throws {
        let meter = ProcessMeter.node(supervisor: cluster.pid)
        let before = meter.processorTime()
        try await Task.sleep(for: self.idle)
        let used = (meter.processorTime() - before).seconds / self.idle.seconds * 100
        let resident = meter.resident()
        report("idle for \(Int(self.idle.seconds)) s: \(used, decimals: 2) % of a core")
        report("resident: \(resident.totalBytes.mebibytesText), anonymous \(resident.anonymousBytes.mebibytesText)")
    }

    private func measurePods(
        _ cluster: BenchCluster,
        client: KubernetesClient,
        report: @Sendable (String) -> Void
    ) async throws {
        var shims: [Int] = []
        if self.image == nil { try await cluster.addSampleImage() }
        let image = self.image ?? cluster.sampleImage
        let latency = try await PodLatency(client: client, image: image).measure(count: self.pods) { _ in
            shims += cluster.shims().map { ProcessMeter(pid: $0).proportionalBytes() }
        }
        report("pod create to Running, \(self.pods) pods: \(latency.summary)")
        if let most = shims.max() {
            let mean = (shims.reduce(0, +) / shims.count).mebibytesText
            report("shim of a pod: \(mean) PSS, at most \(most.mebibytesText)")
        }
    }

    private func measureReads(
        _ cluster: BenchCluster,
        client: KubernetesClient,
        report: @Sendable (String) -> Void
    ) async throws {
        let count = 500
        for index in 0..<count {
            try await client.create(
                CoreV1.ConfigMap {
                    $0.metadata.name = "bench-\(index)"
                    $0.metadata.namespace = "default"
                    $0.data = ["key": String(repeating: "x", count: 512)]
                }
            )
        }
        let path = "/api/v1/namespaces/default/configmaps"
        let http = try cluster.makeHTTPClient()
        let meter = ProcessMeter.node(supervisor: cluster.pid)
        for (verb, path) in [("GET", path + "/bench-0"), ("LIST of \(count)", path)] {
            for (name, accept) in [("protobuf", "application/vnd.kubernetes.protobuf"), ("JSON", "application/json")] {
                let before = meter.processorTime()
                let rates = ReadRates(client: http, tasks: 8, duration: self.rate)
                let result = try await rates.measure(path, accept: accept)
                let used = (meter.processorTime() - before).seconds
                let perThousand = used / Double(result.latency.values.count) * 1000
                report(
                    "\(verb) in \(name), \(result.bytesEach) bytes: \(Int(result.requestsPerSecond))/s, "
                        + "\(result.latency.summary), \(perThousand, decimals: 3) s of server CPU a 1,000"
                )
            }
        }
        await http.shutdown()
    }
}

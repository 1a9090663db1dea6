internal import ArgumentParser
internal import KubernetesClient
internal import Linux
internal import Supervision
internal import Systemd

/// `martlet-bench footprint`: what a cluster costs that has nothing to do. It runs beside any other, and not in
/// namespaces of its own, where it would not reach systemd.
struct FootprintBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "footprint",
        abstract: "Measure a cluster's start, its idle costs, and the cost of systemd's cgroup driver."
    )

    @OptionGroup var comparison: ComparisonOptions
    @OptionGroup var kubernetes: KubernetesOptions
    @Option(help: "Number of pods to start with each cgroup driver.") var pods = 50
    @Option(help: "Seconds to watch the idle cluster for.") var idleSeconds = 60
    @Option(help: "Seconds to count the idle cluster's disk writes for.") var writesSeconds = 300

    private var writes: IdleWrites { IdleWrites(duration: .seconds(self.writesSeconds)) }

    func validate() throws {
        guard self.pods > 0, self.idleSeconds > 0, self.writesSeconds > 0 else {
            throw ValidationError("pods and seconds are positive numbers")
        }
    }

    func run() async throws {
        let rows = try self.comparison.choose(from: ["start", "idle", "writes", "cgroup-drivers"], name: \.self)
        let contenders = (rows.contains("writes") ? self.kubernetes.contenders : []) + self.comparison.builds
        try await self.comparison.record { recorder in
            for (_, contender) in self.comparison.schedule(of: contenders, defaultRounds: 1) {
                func measure(_ row: String, _ body: () async throws -> [Reading]) async throws {
                    if rows.contains(row) { try await recorder.record(row, of: contender, body) }
                }
                guard let program = self.comparison.program(of: contender) else {
                    try await measure("writes") { try await self.writes.ofKubernetes(in: self.kubernetes.programs) }
                    continue
                }
                let cluster = try BenchCluster(program: program)
                try await withCleanup(cluster.remove) {
                    let ready = try await cluster.start()
                    let meter = ProcessMeter.node(supervisor: cluster.pid)
                    try await measure("start") { [.time("node Ready", ready)] }
                    try await measure("idle") { try await self.idleCosts(meter) }
                    try await measure("writes") {
                        // A cluster that has just started is not idle yet.
                        if !rows.contains("idle") { try await Task.sleep(for: .seconds(self.idleSeconds)) }
                        return try await self.writes.of(meter)
                    }
                }
                try await measure("cgroup-drivers") { try await self.podStarts(by: program) }
            }
        }
    }

    private func idleCosts(_ meter: ProcessMeter) async throws -> [Reading] {
        let duration = Duration.seconds(self.idleSeconds)
        let before = meter.processorTime()
        try await Task.sleep(for: duration)
        let share = (meter.processorTime() - before) / duration
        return [Reading(measure: "CPU (% of a core)", value: share * 100)] + Reading.memory(meter.resident())
    }

    /// Measures the time from a pod's creation until it runs. With systemd's driver it should take at most 110 %.
    private func podStarts(by program: String) async throws -> [Reading] {
        var readings: [Reading] = []
        let mode = try CgroupLayout.current().mode.rawValue
        for driver in UnitManager.system == nil ? ["cgroupfs"] : ["cgroupfs", "systemd"] {
            let cluster = try BenchCluster(program: program)
            let samples = try await withCleanup(cluster.remove) {
                _ = try await cluster.start(["--kubelet-arg", "cgroup-driver=\(driver)"])
                try await cluster.addSampleImage()
                let client = try cluster.makeClient()
                let pods = PodLatency(client: client, image: cluster.sampleImage)
                return try await client.shutdown { try await pods.measure(count: self.pods) }
            }
            readings += Reading.percentiles(samples, prefix: "\(mode) cgroups by \(driver), ")
        }
        return readings
    }
}

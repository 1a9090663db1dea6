internal import ArgumentParser
internal import Glibc
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Reporting

/// `martlet-bench scheduler`: how many pods a scheduler binds in a second, and what that costs it.
struct SchedulerBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scheduler",
        abstract: "Measure this scheduler on hollow nodes, and beside it any other.",
        discussion: """
            A scheduler is stopped while a row's pods are created, and timed from its SIGCONT until a watch has seen \
            all of them bound. The other one must run without leader election, on a cluster that is made for this: \
            nodes, claims and volumes are left behind there.
            """
    )

    @Option(help: "Kubeconfig of the other scheduler's API server.") var kubeconfig: String?
    @Option(help: "PID of the other scheduler.") var pid: Int32?
    @Option(help: "The rows to measure, by name: basic,spreading,…; all by default.") var rows = ""
    @Option(help: "Number of hollow nodes.") var nodes = 5000
    @Option(help: "Number of pods in a row, as far as the nodes hold them.") var pods = 3000
    @Option(help: "Listen port of this scheduler's API server, on 127.0.0.1.") var port = 26_443

    private static let rowSecondsMax = 600

    private struct Result {
        var podsPerSecond: Double
        var processorTimePerPod: Duration

        var cells: [String] {
            ["\(self.podsPerSecond, decimals: 0)", "\(self.processorTimePerPod.seconds * 1000, decimals: 3)"]
        }
    }

    func validate() throws {
        guard self.nodes >= 10, self.pods > 0 else { throw ValidationError("it takes 10 nodes and a pod at least") }
        guard (self.kubeconfig == nil) == (self.pid == nil) else {
            throw ValidationError("--kubeconfig and --pid go together")
        }
    }

    func run() async throws {
        let named = try self.rows.split(separator: ",").map { name in
            guard let load = SchedulerLoad(rawValue: String(name)) else {
                throw ValidationError("no such row: \(name)")
            }
            return load
        }
        let loads = named.isEmpty ? SchedulerLoad.allCases : named
        var logger = Logger(label: "bench")
        logger.logLevel = .error
        let own = try await APIBenchServer.with(port: self.port, logger: logger) { server in
            let pid = try server.startScheduler()
            return try await self.measure(loads, kubeconfig: server.kubeconfig, scheduler: pid, logger: logger)
        }
        var table =
            [["\(self.nodes) nodes", "pods/s", "CPU ms/pod"]] + zip(loads, own).map { [$0.rawValue] + $1.cells }
        if let kubeconfig, let pid {
            table[0] += ["other: pods/s", "CPU ms/pod", "our rate", "our CPU"]
            let others = try await self.measure(loads, kubeconfig: kubeconfig, scheduler: pid, logger: logger)
            for (row, (own, other)) in zip(own, others).enumerated() {
                let cost = own.processorTimePerPod.seconds / other.processorTimePerPod.seconds
                let ratios = ["× \(own.podsPerSecond / other.podsPerSecond, decimals: 1)", "× \(cost, decimals: 2)"]
                table[row + 1] += other.cells + ratios
            }
        }
        for line in TextColumns(rows: table).lines { Console().line(line) }
    }

    private func measure(
        _ loads: [SchedulerLoad],
        kubeconfig: String,
        scheduler: Int32,
        logger: Logger
    ) async throws -> [Result] {
        try await HollowCluster.with(nodes: self.nodes, kubeconfig: kubeconfig, logger: logger) { cluster in
            var results: [Result] = []
            for load in loads {
                results.append(try await self.measure(load, on: cluster, scheduler: scheduler))
                try await cluster.deletePods()
            }
            return results
        }
    }

    private func measure(_ load: SchedulerLoad, on cluster: HollowCluster, scheduler: Int32) async throws -> Result {
        let count = load.podCount(asked: self.pods, nodes: self.nodes)
        let meter = ProcessMeter(pid: scheduler)
        try await load.prepare(cluster, podCount: count)
        try await meter.waitUntilIdle()
        guard kill(scheduler, SIGSTOP) == 0 else { throw BenchError(message: "cannot stop process \(scheduler)") }
        defer { kill(scheduler, SIGCONT) }
        try await cluster.forEach(count) { try await cluster.create(CoreV1.Pod.self, load.pod($0)) }
        let selection = ListOptions(labelSelector: "load=\(load.rawValue)", fieldSelector: "spec.nodeName!=")
        let none = try await cluster.client.list(CoreV1.Pod.self, selection)
        let before = meter.processorTime()
        let start = ContinuousClock.now
        kill(scheduler, SIGCONT)
        var options = WatchOptions(
            labelSelector: selection.labelSelector,
            fieldSelector: selection.fieldSelector,
            resourceVersion: none.resourceVersion
        )
        options.timeoutSeconds = Self.rowSecondsMax
        var bound = 0
        for try await case .added in try await cluster.client.watch(CoreV1.Pod.self, options) {
            bound += 1
            if bound == count { break }
        }
        guard bound == count else {
            throw BenchError(message: "\(load.rawValue): the watch ended when \(bound) of \(count) pods were bound")
        }
        let time = ContinuousClock.now - start
        // Events that are written late count, too.
        try await meter.waitUntilIdle()
        return Result(
            podsPerSecond: Double(count) / time.seconds,
            processorTimePerPod: (meter.processorTime() - before) / count
        )
    }
}

extension ProcessMeter {
    /// Returns once the process has used next to no processor time for half a second, or after a minute.
    fileprivate func waitUntilIdle() async throws {
        for _ in 0..<120 {
            let before = self.processorTime()
            try await Task.sleep(for: .milliseconds(500))
            if self.processorTime() - before <= .milliseconds(10) { return }
        }
    }
}

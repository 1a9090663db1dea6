internal import ArgumentParser
internal import Glibc
internal import KubernetesAPI
internal import KubernetesClient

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

    @OptionGroup var comparison: ComparisonOptions
    @Option(help: "Kubeconfig of the other scheduler's API server.") var kubeconfig: String?
    @Option(help: "PID of the other scheduler.") var pid: Int32?
    @Option(help: "Number of hollow nodes.") var nodes = 5000
    @Option(help: "Number of pods in a row, as far as the nodes hold them.") var pods = 3000
    @Option(help: "Listen port of this scheduler's API server, on 127.0.0.1.") var port = 26_443

    private static let rowSecondsMax = 600

    func validate() throws {
        guard self.nodes >= 10, self.pods > 0 else { throw ValidationError("it takes 10 nodes and a pod at least") }
        guard (self.kubeconfig == nil) == (self.pid == nil) else {
            throw ValidationError("--kubeconfig and --pid go together")
        }
    }

    func run() async throws {
        let loads = try self.comparison.choose(from: SchedulerLoad.allCases, name: \.rawValue)
        let contenders = (self.pid == nil ? [] : [.other]) + self.comparison.builds
        try await self.comparison.record { recorder in
            for (_, contender) in self.comparison.schedule(of: contenders, defaultRounds: 1) {
                try await self.withScheduler(of: contender) { cluster, scheduler in
                    for load in loads {
                        try await recorder.record("\(load.rawValue), \(self.nodes) nodes", of: contender) {
                            try await self.measure(load, on: cluster, scheduler: scheduler)
                        }
                        try await cluster.deletePods()
                    }
                }
            }
        }
    }

    /// Runs `body` with a contender's hollow nodes, and the PID of its scheduler.
    private func withScheduler(of contender: Contender, _ body: (HollowCluster, Int32) async throws -> Void)
        async throws
    {
        if let program = self.comparison.program(of: contender) {
            try await APIBenchServer.with(program: program, port: self.port) { server in
                let pid = try server.startScheduler()
                try await HollowCluster.with(nodes: self.nodes, kubeconfig: server.kubeconfig) {
                    try await body($0, pid)
                }
            }
        } else if let kubeconfig, let pid {
            try await HollowCluster.with(nodes: self.nodes, kubeconfig: kubeconfig) { try await body($0, pid) }
        }
    }

    private func measure(_ load: SchedulerLoad, on cluster: HollowCluster, scheduler: Int32) async throws -> [Reading] {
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
        return [
            Reading(measure: Reading.rate, value: Double(count) / time.seconds),
            .time("CPU", (meter.processorTime() - before) / count),
        ]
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

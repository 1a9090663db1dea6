internal import Core
internal import Diagnostics
internal import Glibc
internal import KubernetesClient
internal import Lifecycle
internal import Reporting
internal import Supervision

/// Stops all processes of a cluster for a time, as when the machine is suspended, and then starves them of CPU time.
/// The Services must then answer as before, and no pod may have been restarted, evicted or replaced.
struct PauseBench {
    /// The time the cluster must stay in its original state to count as settled: decisions made meanwhile show by then.
    private static let steadyTime = Duration.seconds(2)
    /// Timeout for the cluster to settle.
    private static let settleTime = Duration.seconds(120)

    var pause: Duration
    var starvation: Duration
    /// The number of busy processes that starve the cluster.
    var busyProcesses: Int

    /// The cluster's state some time after a phase.
    private struct Outcome {
        var view: ClusterView
        /// The differences from the original state.
        var changes: (services: [String], pods: [String])
        /// The recovery time after the phase; nil if the cluster never recovered.
        var time: Duration?
    }

    /// Runs the phases. Throws if the cluster does not return to its original state.
    func run(_ console: Console) async throws {
        let bench = self
        let (table, changes) = try await BenchCluster.run { cluster in try await bench.measure(cluster, console) }
        for line in table.lines { console.line(line) }
        guard changes.isEmpty else {
            for change in changes { console.line(change) }
            throw BenchError(message: "the cluster is not as it was")
        }
        console.line("Every Service answers as before; no pod was restarted, evicted or replaced.")
    }

    private func measure(_ cluster: BenchCluster, _ console: Console) async throws -> (TextColumns, [String]) {
        _ = try await console.step("cluster") { try await cluster.start() }
        let sample = SampleWorkload(
            options: try cluster.options(),
            console: console,
            logger: BenchCluster.logger,
            probe: SampleImage.probe
        )
        try await sample.run()
        let client = try cluster.makeClient()
        let observer = ClusterObserver(cluster: cluster, client: client)
        let before = try await observer.look()
        var table = TextColumns(rows: [["", "Services as before", "pods as before", "restarts", "all as before after"]])
        var changes: [String] = []
        for (name, phase) in self.phases(cluster, client) {
            try await console.step(name, phase)
            let outcome = try await Self.settle(observer, before)
            table.rows.append([name] + Self.cells(outcome, before))
            changes += (outcome.changes.services + outcome.changes.pods).map { "\(name): \($0)" }
        }
        await client.shutdown()
        return (table, changes)
    }

    private func phases(
        _ cluster: BenchCluster,
        _ client: KubernetesClient
    ) -> [(name: String, run: () async throws -> Void)] {
        [
            ("stopped for \(self.pause.seconds) s", { try await self.pause(cluster) }),
            ("called silent by a node controller", { try await SilentNode(client: client).report() }),
            ("starved for \(self.starvation.seconds) s", { try await self.starve() }),
        ]
    }

    private static func cells(_ outcome: Outcome, _ before: ClusterView) -> [String] {
        func count(_ all: Int, _ changed: Int) -> String { "\(all - changed) of \(all)" }
        func restarts(_ view: ClusterView) -> Int32 { view.pods.values.reduce(0) { $0 + $1.restarts } }
        return [
            count(before.answers.count, outcome.changes.services.count),
            count(before.pods.count, outcome.changes.pods.count),
            "\(restarts(outcome.view) - restarts(before))",
            outcome.time?.millisecondsText ?? "never",
        ]
    }

    /// Polls the cluster until it has been in its original state for `steadyTime`, or until `settleTime` is over.
    private static func settle(_ observer: ClusterObserver, _ before: ClusterView) async throws -> Outcome {
        let start = ContinuousClock.now
        var steadySince: ContinuousClock.Instant?
        while true {
            let begin = ContinuousClock.now
            // If the cluster does not answer, everything counts as changed.
            let view = (try? await observer.look()) ?? ClusterView()
            let changes = view.changes(since: before)
            let isSame = changes.services.isEmpty && changes.pods.isEmpty
            steadySince = isSame ? steadySince ?? begin : nil
            if let steadySince, ContinuousClock.now - steadySince >= Self.steadyTime {
                return Outcome(view: view, changes: changes, time: steadySince - start)
            }
            if !isSame, begin - start > Self.settleTime { return Outcome(view: view, changes: changes, time: nil) }
            try await Task.sleep(for: .milliseconds(100))
        }
    }

    // MARK: Faults

    /// Stops all processes of the cluster, containers included, and lets them go on.
    private func pause(_ cluster: BenchCluster) async throws {
        var stopped: Set<Int32> = []
        defer { for pid in stopped { kill(pid, SIGCONT) } }
        // The loop catches processes that were forked while others were being stopped.
        while true {
            let running = ProcessTree.families(of: [cluster.pid] + cluster.shims()).subtracting(stopped)
            if running.isEmpty { break }
            for pid in running.sorted() { kill(pid, SIGSTOP) }
            stopped.formUnion(running)
        }
        try await Task.sleep(for: self.pause)
    }

    private func starve() async throws {
        let load = try ProcessorLoad(processes: self.busyProcesses, limit: self.starvation + .seconds(60))
        defer { load.stop() }
        try await Task.sleep(for: self.starvation)
    }
}

internal import Core
internal import KubernetesAPI
internal import Logging
internal import Logs
internal import Synchronization

/// Scrapes every ready kubelet once a minute, and keeps the charts of its node and pods in memory. State: `Mutex`.
final class UsageChartRecorder: Sendable {
    /// The charts from one kubelet, which is trusted only about its own node and pods.
    struct NodeCharts: Sendable {
        var node = UsageChart()
        var pods: [KubeletReading.PodName: UsageChart] = [:]
    }

    private static let workersMax = 16
    private static let podsMax = 2048

    private let stored: StoredObjects
    private let collector: UsageCollector
    private let logger: Logger
    private let charts = Mutex<[String: NodeCharts]>([:])

    init(stored: StoredObjects, collector: UsageCollector, logger: Logger) {
        self.stored = stored
        self.collector = collector
        self.logger = logger
    }

    /// The charts by the names of their nodes.
    var known: [String: NodeCharts] { self.charts.withLock { $0 } }

    /// Records until the task is cancelled.
    func run() async {
        while (try? await self.stored.clock.tick(every: UsageChart.interval)) != nil {
            do {
                try await self.record()
                self.logger.succeeded(to: "record usage charts")
            } catch {
                self.logger.failed(to: "record usage charts", cause: error)
            }
        }
    }

    private func record() async throws {
        let nodes = try await self.stored.list(CoreV1.Node.self)
        let time = self.stored.clock.now()
        let names = Set(nodes.map(\.metadata.name))
        self.charts.withLock { $0 = $0.filter { names.contains($0.key) } }
        let ready = nodes.filter { $0.status.isReady }
        await withTaskGroup(of: Void.self) { group in
            for (index, node) in ready.enumerated() {
                if index >= Self.workersMax { await group.next() }
                group.addTask { await self.record(node, at: time) }
            }
        }
    }

    private func record(_ node: CoreV1.Node, at time: Instant) async {
        guard let reading = await self.collector.scrape(node) else { return }
        let before = self.charts.withLock { $0[node.metadata.name] } ?? NodeCharts()
        var charts = NodeCharts(node: before.node)
        charts.node.add(reading.node.map { ["": $0] } ?? [:], at: time)
        // A pod without a reading keeps its chart, since it may be between two crashes.
        for name in (Array(reading.pods.keys) + before.pods.keys.filter { reading.pods[$0] == nil }).prefix(
            Self.podsMax
        ) {
            var chart = before.pods[name] ?? UsageChart()
            chart.add(reading.pods[name] ?? [:], at: time)
            if reading.pods[name] != nil || !chart.points.isEmpty { charts.pods[name] = chart }
        }
        self.charts.withLock { $0[node.metadata.name] = charts }
    }
}

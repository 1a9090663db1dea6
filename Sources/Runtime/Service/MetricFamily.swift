internal import Linux
internal import Wire

/// A family of pod and container metrics for `ListMetricDescriptors` and `ListPodSandboxMetrics` (KEP-2371), named as
/// in cAdvisor.
struct MetricFamily: Sendable {
    typealias Value = (labels: [String], number: UInt64)

    /// The resource usage of a pod or container.
    struct Usage {
        var cpu: CRI.CpuUsage
        var memory: CRI.MemoryUsage
        /// Nil of pods.
        var layer: CRI.FilesystemUsage?
        /// Only pods have them.
        var network: [NetworkCounters] = []
        var processes: UInt64?
    }

    /// The labels that say whose a number is; those of its own follow.
    static let ownerLabels = ["container", "id", "image", "name", "namespace", "pod"]

    private let name: String
    private let help: String
    private let type: CRI.MetricType
    private let labels: [String]
    private let values: @Sendable (Usage) -> [Value]

    private init(
        _ name: String,
        _ type: CRI.MetricType,
        _ help: String,
        labels: [String] = [],
        _ values: @escaping @Sendable (Usage) -> [Value]
    ) {
        self.name = name
        self.help = help
        self.type = type
        self.labels = labels
        self.values = values
    }

    var descriptor: CRI.MetricDescriptor {
        CRI.MetricDescriptor {
            $0.name = self.name
            $0.help = self.help
            $0.labelKeys = Self.ownerLabels + self.labels
        }
    }

    /// - Parameter owner: the values of `ownerLabels`.
    func metrics(of usage: Usage, owner: [String]) -> [CRI.Metric] {
        self.values(usage).map { value in
            // Without a time: it was measured just now.
            CRI.Metric {
                $0.name = self.name
                $0.metricType = self.type
                $0.labelValues = owner + value.labels
                $0.value = CRI.UInt64Value { $0.value = value.number }
            }
        }
    }

    static let all: [MetricFamily] =
        [
            MetricFamily(
                "container_cpu_usage_seconds_total",
                .counter,
                "Time on processors that was used, in seconds.",
                labels: ["cpu"]
            ) { [(["total"], $0.cpu.usageCoreNanoSeconds.value / 1_000_000_000)] },
            MetricFamily("container_memory_usage_bytes", .gauge, "Memory in use, of whatever kind.") {
                [([], $0.memory.usageBytes.value)]
            },
            MetricFamily("container_memory_working_set_bytes", .gauge, "The working set.") {
                [([], $0.memory.workingSetBytes.value)]
            },
            MetricFamily("container_memory_rss", .gauge, "Memory that is no cache.") {
                [([], $0.memory.rssBytes.value)]
            },
            MetricFamily(
                "container_memory_failures_total",
                .counter,
                "Page faults.",
                labels: ["failure_type", "scope"]
            ) {
                [
                    (["pgfault", "container"], $0.memory.pageFaults.value),
                    (["pgmajfault", "container"], $0.memory.majorPageFaults.value),
                ]
            },
            MetricFamily("container_fs_usage_bytes", .gauge, "Bytes of the writable layer.") {
                $0.layer.map { [([], $0.usedBytes.value)] } ?? []
            },
            MetricFamily("container_processes", .gauge, "Processes and threads.") {
                $0.processes.map { [([], $0)] } ?? []
            },
        ] + Self.network("receive", "came in", \.received) + Self.network("transmit", "went out", \.sent)

    private static func network(
        _ verb: String,
        _ went: String,
        _ direction: @escaping @Sendable (NetworkCounters) -> NetworkCounters.Direction
    ) -> [MetricFamily] {
        let parts: [(String, String, @Sendable (NetworkCounters.Direction) -> UInt64)] = [
            ("bytes", "Bytes that \(went).", { $0.bytes }), ("packets", "Packets that \(went).", { $0.packets }),
            ("packets_dropped", "Packets that were dropped as they \(went).", { $0.drops }),
            ("errors", "Errors with what \(went).", { $0.errors }),
        ]
        return parts.map { part, help, number in
            MetricFamily("container_network_\(verb)_\(part)_total", .counter, help, labels: ["interface"]) { usage in
                usage.network.map { ([$0.name], number(direction($0))) }
            }
        }
    }
}

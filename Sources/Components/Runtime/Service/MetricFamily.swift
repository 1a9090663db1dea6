internal import Linux

/// A family of pod and container metrics for `ListMetricDescriptors` and `ListPodSandboxMetrics` (KEP-2371), named as
/// in cAdvisor.
struct MetricFamily: Sendable {
    typealias Value = (labels: [String], number: UInt64)

    /// The resource usage of a pod or container.
    struct Usage {
        var cpu: CRI.CpuUsage
        var memory: CRI.MemoryUsage
        /// The usage of the writable layer; nil for a pod.
        var layer: CRI.FilesystemUsage?
        /// The interface counters, which only pods have.
        var network: [NetworkCounters] = []
        var processes: UInt64?
    }

    /// The labels that identify a metric's pod or container. The family's own labels follow them.
    static let ownerLabels = ["container", "id", "image", "name", "namespace", "pod"]

    private let name: String
    private let help: String
    private let type: CRI.MetricType
    private let labels: [String]
    private let values: @Sendable (Usage) -> [Value]

    private init(
        name: String,
        type: CRI.MetricType,
        help: String,
        labels: [String] = [],
        values: @escaping @Sendable (Usage) -> [Value]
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
            // The timestamp is left unset, which means that the value was measured just now.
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
                name: "container_cpu_usage_seconds_total",
                type: .counter,
                help: "Time on processors that was used, in seconds.",
                labels: ["cpu"]
            ) { [(["total"], $0.cpu.usageCoreNanoSeconds.value / 1_000_000_000)] },
            MetricFamily(name: "container_memory_usage_bytes", type: .gauge, help: "Memory in use, of whatever kind.") {
                [([], $0.memory.usageBytes.value)]
            },
            MetricFamily(name: "container_memory_working_set_bytes", type: .gauge, help: "The working set.") {
                [([], $0.memory.workingSetBytes.value)]
            },
            MetricFamily(name: "container_memory_rss", type: .gauge, help: "Memory that is no cache.") {
                [([], $0.memory.rssBytes.value)]
            },
            MetricFamily(
                name: "container_memory_failures_total",
                type: .counter,
                help: "Page faults.",
                labels: ["failure_type", "scope"]
            ) {
                [
                    (["pgfault", "container"], $0.memory.pageFaults.value),
                    (["pgmajfault", "container"], $0.memory.majorPageFaults.value),
                ]
            },
            MetricFamily(name: "container_fs_usage_bytes", type: .gauge, help: "Bytes of the writable layer.") {
                $0.layer.map { [([], $0.usedBytes.value)] } ?? []
            },
            MetricFamily(name: "container_processes", type: .gauge, help: "Processes and threads.") {
                $0.processes.map { [([], $0)] } ?? []
            },
        ] + Self.network("receive", went: "came in", direction: \.received)
        + Self.network("transmit", went: "went out", direction: \.sent)

    private static func network(
        _ verb: String,
        went: String,
        direction: @escaping @Sendable (NetworkCounters) -> NetworkCounters.Direction
    ) -> [MetricFamily] {
        let parts: [(String, String, @Sendable (NetworkCounters.Direction) -> UInt64)] = [
            ("bytes", "Bytes that \(went).", { $0.bytes }), ("packets", "Packets that \(went).", { $0.packets }),
            ("packets_dropped", "Packets that were dropped as they \(went).", { $0.drops }),
            ("errors", "Errors with what \(went).", { $0.errors }),
        ]
        return parts.map { part, help, number in
            MetricFamily(
                name: "container_network_\(verb)_\(part)_total",
                type: .counter,
                help: help,
                labels: ["interface"]
            ) { usage in
                usage.network.map { ([$0.name], number(direction($0))) }
            }
        }
    }
}

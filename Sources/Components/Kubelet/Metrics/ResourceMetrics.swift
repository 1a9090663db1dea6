internal import Core
internal import KubernetesAPI
internal import Linux

/// `/metrics/resource`: the CPU and memory usage of pods, containers and the node.
struct ResourceMetrics {
    let provider: StatsProvider

    func text() async -> String {
        var writer = MetricsWriter()
        let readings = try? await UsageReading.all(self.provider, withLayers: false)
        let all = (readings ?? []).map { (Self.labels($0), $0) }.sorted { $0.0 < $1.0 }
        let containers = all.filter { $1.container != nil }
        let pods = all.filter { $1.container == nil }
        writer.add(
            "container_cpu_usage_seconds_total",
            .counter,
            "CPU time of the container, in core-seconds.",
            containers.map { ($0, Self.seconds($1.cpuNanoseconds)) }
        )
        writer.add(
            "container_memory_working_set_bytes",
            .gauge,
            "The container's working set.",
            containers.map { ($0, $1.workingSetBytes) }
        )
        writer.add(
            "container_start_time_seconds",
            .gauge,
            "Container start time, in Unix seconds.",
            containers.map { ($0, Double($1.container?.createdAt ?? 0) / 1e9) }
        )
        self.addNode(to: &writer)
        writer.add(
            "pod_cpu_usage_seconds_total",
            .counter,
            "CPU time of the pod, in core-seconds.",
            pods.map { ($0, Self.seconds($1.cpuNanoseconds)) }
        )
        writer.add(
            "pod_memory_working_set_bytes",
            .gauge,
            "The pod's working set.",
            pods.map { ($0, $1.workingSetBytes) }
        )
        writer.add("resource_scrape_error", .gauge, "1 if scraping the runtime failed.", readings == nil ? 1 : 0)
        return writer.text
    }

    private func addNode(to writer: inout MetricsWriter) {
        if let time = ProcessorTime.read() {
            writer.add(
                "node_cpu_usage_seconds_total",
                .counter,
                "CPU time of the node, in core-seconds.",
                Self.seconds(time.nanoseconds)
            )
        }
        if let memory = NodeUsageReader.Memory.read()?.reading {
            writer.add(
                "node_memory_working_set_bytes",
                .gauge,
                "The node's working set.",
                memory.capacity - memory.available
            )
        }
    }

    private static func seconds(_ nanoseconds: UInt64) -> Double { Double(nanoseconds) / 1e9 }

    private static func labels(_ reading: UsageReading) -> String {
        let container = reading.container.map { MetricsWriter.label("container", $0.metadata.name) + "," }
        return (container ?? "") + MetricsWriter.labels(["namespace": reading.namespace, "pod": reading.podName])
    }
}

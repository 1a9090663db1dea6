internal import Core
internal import KubernetesAPI
internal import Linux
internal import Wire

/// `/metrics/resource`: the CPU and memory usage of pods, containers and the node.
struct ResourceMetrics {
    let context: KubeletContext

    func text() async -> String {
        var writer = MetricsWriter()
        var containers: [CRI.ContainerStats] = []
        var pods: [CRI.PodSandboxStats] = []
        var failures = 0
        do {
            containers = try await self.context.cri.listContainerStats()
            pods = try await self.context.cri.listPodSandboxStats()
        } catch {
            failures = 1
        }
        let started = await self.startTimes()
        writer.add(
            "container_cpu_usage_seconds_total",
            .counter,
            "CPU time of the container, in core-seconds.",
            containers.map { (Self.labels($0), Self.seconds($0.cpu.usageCoreNanoSeconds.value)) }
        )
        writer.add(
            "container_memory_working_set_bytes",
            .gauge,
            "The container's working set.",
            containers.map { (Self.labels($0), $0.memory.workingSetBytes.value) }
        )
        writer.add(
            "container_start_time_seconds",
            .gauge,
            "Container start time, in Unix seconds.",
            containers.compactMap { stats in
                started[stats.attributes.id].map { (Self.labels(stats), Double($0) / 1e9) }
            }
        )
        self.addNode(to: &writer)
        writer.add(
            "pod_cpu_usage_seconds_total",
            .counter,
            "CPU time of the pod, in core-seconds.",
            pods.map { (Self.labels($0), Self.seconds($0.linux.cpu.usageCoreNanoSeconds.value)) }
        )
        writer.add(
            "pod_memory_working_set_bytes",
            .gauge,
            "The pod's working set.",
            pods.map { (Self.labels($0), $0.linux.memory.workingSetBytes.value) }
        )
        writer.add("resource_scrape_error", .gauge, "1 if scraping the runtime failed.", failures)
        return writer.text
    }

    /// Container creation times in nanoseconds since 1970, by container ID.
    private func startTimes() async -> [String: Int64] {
        let containers = (try? await self.context.cri.listContainers()) ?? []
        return Dictionary(containers.map { ($0.id, $0.createdAt) }) { first, _ in first }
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
        if let text = Files.line("/proc/meminfo"), let memory = NodeUsageReader.memory(text) {
            writer.add(
                "node_memory_working_set_bytes",
                .gauge,
                "The node's working set.",
                memory.capacity - memory.available
            )
        }
    }

    private static func seconds(_ nanoseconds: UInt64) -> Double { Double(nanoseconds) / 1e9 }

    private static func labels(_ stats: CRI.ContainerStats) -> String {
        MetricsWriter.labels([
            "container": stats.attributes.metadata.name,
            "namespace": stats.attributes.labels[KubernetesLabel.podNamespace] ?? "",
            "pod": stats.attributes.labels[KubernetesLabel.podName] ?? "",
        ])
    }

    private static func labels(_ stats: CRI.PodSandboxStats) -> String {
        MetricsWriter.labels([
            "namespace": stats.attributes.metadata.namespace, "pod": stats.attributes.metadata.name,
        ])
    }
}

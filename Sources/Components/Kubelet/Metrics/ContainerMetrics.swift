internal import Core
internal import KubernetesAPI
internal import Wire

/// `/metrics/cadvisor`: the runtime's stats of containers and pods, under cAdvisor's metric names.
struct ContainerMetrics {
    /// The stats of one container, or of a pod (with an empty container name).
    private struct Reading {
        var labels: String
        var cpuNanoseconds: UInt64
        var usage: UInt64
        var workingSet: UInt64
        var residentSet: UInt64
        var diskBytes: UInt64?
        var inodes: UInt64?
        /// Only pods have interfaces.
        var network: [CRI.NetworkInterfaceUsage] = []
    }

    let context: KubeletContext

    func text() async -> String {
        let readings = await self.readings()
        var writer = MetricsWriter()
        writer.add(
            "container_cpu_usage_seconds_total",
            .counter,
            "CPU time, in seconds.",
            readings.map { ($0.labels + ",cpu=\"total\"", Double($0.cpuNanoseconds) / 1e9) }
        )
        writer.add(
            "container_memory_usage_bytes",
            .gauge,
            "Memory in use, of whatever kind.",
            readings.map { ($0.labels, $0.usage) }
        )
        writer.add(
            "container_memory_working_set_bytes",
            .gauge,
            "The working set.",
            readings.map { ($0.labels, $0.workingSet) }
        )
        writer.add(
            "container_memory_rss",
            .gauge,
            "RSS, in bytes.",
            readings.map { ($0.labels, $0.residentSet) }
        )
        writer.add(
            "container_fs_usage_bytes",
            .gauge,
            "Bytes of the writable layer.",
            readings.compactMap { reading in reading.diskBytes.map { (reading.labels, $0) } }
        )
        writer.add(
            "container_fs_inodes_total",
            .gauge,
            "Inodes of the writable layer.",
            readings.compactMap { reading in reading.inodes.map { (reading.labels, $0) } }
        )
        self.add(readings, verb: "receive", went: "came in", bytes: \.rxBytes, errors: \.rxErrors, to: &writer)
        self.add(readings, verb: "transmit", went: "went out", bytes: \.txBytes, errors: \.txErrors, to: &writer)
        writer.add(
            "container_last_seen",
            .gauge,
            "Sample time, in Unix seconds.",
            readings.map { ($0.labels, self.context.clock.now().secondsSinceEpoch) }
        )
        writer.add("machine_cpu_cores", .gauge, "CPU cores of the machine.", self.context.node.cpuCores)
        writer.add("machine_memory_bytes", .gauge, "Memory of the machine.", self.context.node.memoryBytes)
        return writer.text
    }

    private func add(
        _ readings: [Reading],
        verb: String,
        went: String,
        bytes: @escaping (CRI.NetworkInterfaceUsage) -> CRI.UInt64Value,
        errors: @escaping (CRI.NetworkInterfaceUsage) -> CRI.UInt64Value,
        to writer: inout MetricsWriter
    ) {
        let parts = [("bytes", "Bytes that \(went).", bytes), ("errors", "Errors with what \(went).", errors)]
        for (part, help, number) in parts {
            let values = readings.flatMap { reading in
                reading.network.map { interface in
                    (reading.labels + "," + MetricsWriter.label("interface", interface.name), number(interface).value)
                }
            }
            writer.add("container_network_\(verb)_\(part)_total", .counter, help, values)
        }
    }

    private func readings() async -> [Reading] {
        let containers = (try? await self.context.cri.listContainers()) ?? []
        let images = Dictionary(containers.map { ($0.id, $0.image.image) }) { first, _ in first }
        let ofContainers = ((try? await self.context.cri.listContainerStats()) ?? []).map { stats in
            let labels = stats.attributes.labels
            return Reading(
                labels: Self.labels(
                    container: stats.attributes.metadata.name,
                    id: stats.attributes.id,
                    image: images[stats.attributes.id] ?? "",
                    namespace: labels[KubernetesLabel.podNamespace] ?? "",
                    pod: labels[KubernetesLabel.podName] ?? ""
                ),
                cpuNanoseconds: stats.cpu.usageCoreNanoSeconds.value,
                usage: stats.memory.usageBytes.value,
                workingSet: stats.memory.workingSetBytes.value,
                residentSet: stats.memory.rssBytes.value,
                diskBytes: stats.writableLayer.usedBytes.value,
                inodes: stats.writableLayer.inodesUsed.value
            )
        }
        let ofPods = ((try? await self.context.cri.listPodSandboxStats()) ?? []).map { stats in
            Reading(
                labels: Self.labels(
                    container: "",
                    id: stats.attributes.id,
                    image: "",
                    namespace: stats.attributes.metadata.namespace,
                    pod: stats.attributes.metadata.name
                ),
                cpuNanoseconds: stats.linux.cpu.usageCoreNanoSeconds.value,
                usage: stats.linux.memory.usageBytes.value,
                workingSet: stats.linux.memory.workingSetBytes.value,
                residentSet: stats.linux.memory.rssBytes.value,
                network: ([stats.linux.network.defaultInterface] + stats.linux.network.interfaces)
                    .filter { !$0.name.isEmpty }
            )
        }
        return ofContainers + ofPods
    }

    private static func labels(
        container: String,
        id: String,
        image: String,
        namespace: String,
        pod: String
    ) -> String {
        MetricsWriter.labels([
            "container": container, "id": id, "image": image, "name": container.isEmpty ? "" : id,
            "namespace": namespace, "pod": pod,
        ])
    }
}

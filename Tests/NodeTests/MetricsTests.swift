import RPC
import RPCMessages
import Runtime
import TestSupport
import Testing
import Wire

/// What the runtime tells of the use of pods beside their stats.
@Suite(.isolatedRoot, .serialized) struct MetricsTests {
    @Test func everyNumberIsAnnounced() async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let pod = runtime.sandboxConfig("pod")
            let sandbox = try await runtime.runSandbox(pod)
            let script = "ping -c 2 $(ip route | awk '/default/ {print $3}') >/dev/null; sleep 1000"
            let id = try await runtime.createContainer(sandbox, pod, runtime.containerConfig("c", script))
            try await runtime.startContainer(id)
            let announced = try await runtime.client.call(
                CRI.RuntimeService.listMetricDescriptors,
                CRI.ListMetricDescriptorsRequest()
            )
            let labels = Dictionary(announced.descriptors.map { ($0.name, $0.labelKeys) }) { first, _ in first }
            #expect(labels.count == announced.descriptors.count, "each is announced once")

            var metrics = CRI.PodSandboxMetrics()
            func number(_ name: String) -> UInt64 {
                metrics.metrics.first { $0.name == name && $0.labelValues.last == "eth0" }?.value.value ?? 0
            }
            try await eventually("two pings must be counted") {
                let answer = try await runtime.client.call(
                    CRI.RuntimeService.listPodSandboxMetrics,
                    CRI.ListPodSandboxMetricsRequest()
                )
                metrics = try #require(answer.podMetrics.first { $0.podSandboxId == sandbox })
                return number("container_network_receive_packets_total") >= 2
                    && number("container_network_transmit_bytes_total") >= 2 * 84
            }
            let container = try #require(metrics.containerMetrics.first)
            #expect(container.containerId == id)
            let memory = container.metrics.first { $0.name == "container_memory_working_set_bytes" }
            #expect(memory?.value.value ?? 0 > 0)
            for metric in metrics.metrics + container.metrics {
                #expect(labels[metric.name]?.count == metric.labelValues.count, "\(metric.name)")
            }

            let request = CRI.PodSandboxStatsRequest { $0.podSandboxId = sandbox }
            let stats = try await runtime.client.call(CRI.RuntimeService.podSandboxStats, request).stats
            #expect(stats.linux.network.defaultInterface.name == "eth0")
            #expect(stats.linux.network.defaultInterface.rxBytes.value > 0)
            #expect(stats.linux.network.interfaces.isEmpty)
            try await runtime.removeSandbox(sandbox)
        }
    }
}

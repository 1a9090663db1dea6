internal import Core

/// The metrics of the kubelet's calls to the runtime.
struct CRIMetrics: Sendable {
    private let calls: Metric<Int>
    private let errors: Metric<Int>
    private let durations: Metric<Histogram>

    init(in registry: MetricRegistry) {
        let prefix = "kubelet_runtime_operations"
        let labels = ["operation_type"]
        self.calls = registry.counter(prefix + "_total", help: "Calls to the runtime.", labels: labels)
        self.errors = registry.counter(prefix + "_errors_total", help: "Calls that failed.", labels: labels)
        self.durations = registry.histogram(
            prefix + "_duration_seconds",
            help: "Time of a call to the runtime.",
            labels: labels,
            bounds: Histogram.bounds(from: 0.005, factor: 2.5, count: 14)
        )
    }

    func count(_ method: String, duration: Duration, hasFailed: Bool) {
        let labels = [Self.operation(of: method)]
        self.calls.add(to: labels)
        self.errors.add(hasFailed ? 1 : 0, to: labels)
        self.durations.record(duration, for: labels)
    }

    /// Returns Kubernetes' name for a CRI method: `run_podsandbox` for `RunPodSandbox`.
    static func operation(of method: String) -> String {
        guard method != "UpdateContainerResources" else { return "update_container" }
        var name: [UInt8] = []
        for byte in method.utf8 {
            let isUppercase = byte < UInt8(ascii: "a")
            if isUppercase, !name.isEmpty, !name.suffix(3).elementsEqual("pod".utf8) { name.append(UInt8(ascii: "_")) }
            name.append(byte | 0x20)
        }
        return String(decoding: name, as: UTF8.self)
    }
}

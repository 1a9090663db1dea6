internal import Core

/// A scrape of a kubelet's `/metrics/resource`: the usage of its node and containers.
struct KubeletReading: Sendable {
    /// Names a pod.
    struct PodName: Hashable, Sendable {
        var namespace: String
        var name: String
    }

    /// The node's usage; nil if the kubelet's metrics for it are incomplete.
    private(set) var node: UsagePoint?
    /// The usage of each pod's containers, by name. Pods with incomplete metrics, as just after their start, are
    /// omitted.
    private(set) var pods: [PodName: [String: UsagePoint]] = [:]

    /// - Parameter time: the timestamp for samples that have none.
    init(_ text: String, at time: Instant) {
        var node = UsagePoint(time: time)
        for sample in text.split(separator: "\n").lazy.compactMap({ MetricsSample($0) }) {
            let parts = sample.name.split(separator: "_", maxSplits: 1)
            guard parts.count == 2, let measure = UsagePoint.Measure(rawValue: String(parts[1])) else { continue }
            if parts[0] == "node" { node.note(measure, sample) }
            guard parts[0] == "container", let container = sample.labels["container"] else { continue }
            let pod = PodName(namespace: sample.labels["namespace"] ?? "", name: sample.labels["pod"] ?? "")
            self.pods[pod, default: [:]][container, default: UsagePoint(time: time)].note(measure, sample)
        }
        self.node = node.isComplete ? node : nil
        self.pods = self.pods.filter { $0.value.values.allSatisfy(\.isComplete) }
    }
}

internal import APIRules
internal import Core
internal import KubernetesAPI

/// The resources requested by a node's pods, compared with the node's own.
struct AllocatedResources {
    /// Requests, or limits.
    private typealias Amounts = (CoreV1.Pod) -> [String: Quantity]

    let pods: [CoreV1.Pod]
    let allocatable: [String: Resource.Quantity]

    /// The pods that have not ended, of those bound to the node.
    init(pods: [CoreV1.Pod], allocatable: [String: Resource.Quantity]) {
        self.pods = pods.filter { !$0.status.hasTerminalPhase }
        self.allocatable = allocatable
    }

    func write(_ out: inout Description, now: Instant) {
        let rows = self.pods.map { pod -> [String] in
            let age = HumanDuration.age(of: pod.metadata.creationTimestamp, at: now)
            let amounts = ["cpu", "memory"].flatMap { name in
                [
                    self.share(name, pods: [pod], amounts: PodResources.requests),
                    self.share(name, pods: [pod], amounts: PodResources.limits),
                ]
            }
            return [pod.metadata.namespace, pod.metadata.name, ""] + amounts + [age]
        }
        let header = [
            "Namespace", "Name", "", "CPU Requests", "CPU Limits", "Memory Requests", "Memory Limits", "Age",
        ]
        out.line(0, "Non-terminated Pods:", "(\(self.pods.count) in total)")
        out.rows(header, rows)
        out.line(0, "Allocated resources:")
        out.line(1, "(Total limits may be over 100 percent, i.e., overcommitted.)")
        out.rows(["Resource", "Requests", "Limits"], self.totals())
    }

    private func totals() -> [[String]] {
        let large = self.allocatable.keys.filter { $0.hasPrefix("hugepages-") }.sorted()
        let shared = (["cpu", "memory", "ephemeral-storage"] + large).map { name in
            [
                name, self.share(name, pods: self.pods) { PodResources.requests(of: $0.spec) },
                self.share(name, pods: self.pods) { PodResources.limits(of: $0.spec) },
            ]
        }
        let extended = self.allocatable.keys.filter { $0.contains("/") }.sorted().map { name in
            [
                name, "\(self.sum(name, pods: self.pods) { PodResources.requests(of: $0.spec) })",
                "\(self.sum(name, pods: self.pods) { PodResources.limits(of: $0.spec) })",
            ]
        }
        return shared + extended
    }

    /// "100m (5%)": what pods ask for, and its part of what the node has.
    private func share(_ name: String, pods: [CoreV1.Pod], amounts: Amounts) -> String {
        let sum = self.sum(name, pods: pods, amounts: amounts)
        let whole = self.allocatable[name]?.amount.approximate ?? 0
        // Pods may ask for any amount.
        let percent = whole > 0 ? Int64(exactly: (sum.approximate / whole * 100).rounded(.towardZero)) ?? .max : 0
        return "\(sum) (\(percent)%)"
    }

    private func sum(_ name: String, pods: [CoreV1.Pod], amounts: Amounts) -> Quantity {
        pods.compactMap { amounts($0)[name] }.reduce(Quantity.zero, +)
    }
}

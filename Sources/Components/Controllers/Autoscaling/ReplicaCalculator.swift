internal import ControllerRuntime
internal import Core
internal import KubernetesAPI

/// The number of replicas at which one metric would meet its target. All amounts are in thousandths. Pure.
struct ReplicaCalculator: Sendable {
    /// A pod's value of a metric.
    struct Sample: Sendable {
        var value: Double
        /// The start of the time over which it was measured; for CPU only.
        var since: Instant?
    }

    /// The reason why a metric yields no recommendation.
    struct Failure: Error, CustomStringConvertible {
        let description: String

        init(_ description: String) { self.description = description }
    }

    /// `--horizontal-pod-autoscaler-tolerance`.
    private static let tolerance = 0.1
    /// `--horizontal-pod-autoscaler-cpu-initialization-period`.
    private static let initializationPeriod = Duration.seconds(300)
    /// `--horizontal-pod-autoscaler-initial-readiness-delay`.
    private static let readinessDelay = Duration.seconds(30)

    /// The target's `spec.replicas`.
    let current: Int
    /// The pods that its selector finds.
    let pods: [CoreV1.Pod]
    /// The autoscaler's `spec.behavior`, which may have a tolerance for each direction (KEP-4951).
    let behavior: AutoscalingV2.HorizontalPodAutoscalerBehavior?
    let now: Instant

    /// Computes the replica count for a per-pod metric.
    /// - Parameter requests: each pod's request, of which `target` is a percentage; nil if it is a plain average.
    /// - Returns: the replicas, and the present average of the pods that count, also in the unit of `target`.
    func replicas(
        for samples: [String: Sample],
        target: Double,
        requests: [String: Double]? = nil
    ) throws(Failure) -> (replicas: Int, average: Double, usage: Double) {
        guard !self.pods.isEmpty else { throw Failure("no pods returned by selector while calculating replica count") }
        var values: [String: Double] = [:]
        var unready: [String] = []
        var missing: [String] = []
        for pod in self.pods where !pod.metadata.isDeleting && pod.status.phase != .failed {
            let name = pod.metadata.name
            let sample = samples[pod.metadata.name]
            if pod.status.phase == .pending || sample?.since.map({ self.isStarting(pod, measuredSince: $0) }) == true {
                unready.append(name)
            } else if let sample {
                values[name] = sample.value
            } else {
                missing.append(name)
            }
        }
        guard !values.isEmpty else {
            throw Failure("did not receive metrics for targeted pods (pods might be unready)")
        }
        func usage(_ values: [String: Double]) -> Double {
            let base = values.keys.map { name in requests.map { $0[name, default: 0] / 100 } ?? 1 }.reduce(0, +)
            // The unit is whole percent or thousandths. The epsilon keeps an exact integer from being rounded down.
            return (values.values.reduce(0, +) / base + 1e-9).rounded(.down)
        }
        let found = usage(values)
        let count = Double(values.count)
        let ratio = found / target
        let average = (values.values.reduce(0, +) / count).rounded(.down)
        guard !missing.isEmpty || (!unready.isEmpty && ratio > 1) else {
            return (self.scaled(by: ratio, count: count), average, found)
        }
        // Pods without a value count as idle when scaling up, and as fully used when scaling down.
        if ratio > 1 { for name in missing + unready { values[name] = 0 } }
        if ratio < 1 {
            for name in missing {
                values[name] = requests.map { $0[name, default: 0] * max(100, target) / 100 } ?? target
            }
        }
        let cautious = usage(values) / target
        let replicas = self.scaled(by: cautious, count: Double(values.count))
        let turns = (ratio - 1) * (cautious - 1) < 0 || (cautious - 1) * Double(replicas - self.current) < 0
        return (turns ? self.current : replicas, average, found)
    }

    /// Computes the replica count for a metric of the whole workload, whose target is a total value.
    func replicas(for total: Double, target: Double) throws(Failure) -> Int {
        guard self.current > 0 else { return Int(replicas: (total / target).rounded(.up)) }
        guard !self.pods.isEmpty || self.tolerates(total / target) else {
            throw Failure(
                "unable to calculate ready pods: no pods returned by selector while calculating replica count"
            )
        }
        let ready = self.pods.count { $0.status.phase == .running && $0.isReady }
        return self.scaled(by: total / target, count: Double(ready))
    }

    /// Computes the replica count for a metric of the whole workload, whose target is a value per running replica.
    func replicas(for total: Double, targetPerPod target: Double, running: Int) -> Int {
        self.tolerates(total / (target * Double(running)))
            ? running : Int(replicas: (total / target).rounded(.up))
    }

    /// Each pod's request of a resource: at pod level, by its containers and sidecars, or by one of them.
    func requests(of resource: String, container only: String?) throws(Failure) -> [String: Double] {
        var requests: [String: Double] = [:]
        for pod in self.pods {
            if only == nil, pod.spec.resources?.requests.isEmpty == false {
                guard let request = PodResources.requests(of: pod.spec)[resource] else {
                    throw Failure("missing pod-level request for \(resource) in Pod \(pod.metadata.name)")
                }
                requests[pod.metadata.name] = Double(request.milliValue)
                continue
            }
            let containers = pod.spec.containers + pod.spec.initContainers.filter(\.isSidecar)
            if let only, !containers.contains(where: { $0.name == only }) {
                throw Failure("container \(only) not found in Pod \(pod.metadata.name)")
            }
            for container in containers where only ?? container.name == container.name {
                guard let request = container.resources.requests[resource] else {
                    throw Failure(
                        "missing request for \(resource) in container \(container.name) of Pod \(pod.metadata.name)"
                    )
                }
                requests[pod.metadata.name, default: 0] += Double(request.amount.milliValue)
            }
        }
        return requests
    }

    /// True if the ratio of a metric to its target is too close to 1 to act on.
    private func tolerates(_ ratio: Double) -> Bool {
        let down = self.behavior?.scaleDown?.tolerance?.amount.approximate ?? Self.tolerance
        let up = self.behavior?.scaleUp?.tolerance?.amount.approximate ?? Self.tolerance
        return 1 - down <= ratio && ratio <= 1 + up
    }

    private func scaled(by ratio: Double, count: Double) -> Int {
        // A request of zero makes the ratio infinite or NaN.
        guard ratio.isFinite, !self.tolerates(ratio) else { return self.current }
        return Int(replicas: (ratio * count).rounded(.up))
    }

    /// True if a pod's CPU usage reflects its startup rather than load.
    private func isStarting(_ pod: CoreV1.Pod, measuredSince since: Instant) -> Bool {
        guard let ready = pod.status.condition(.ready), let start = pod.status.startTime?.instant else { return true }
        let transition = ready.lastTransitionTime.instant
        if self.now - start < Self.initializationPeriod { return ready.status == .false || since < transition }
        return ready.status == .false && transition - start < Self.readinessDelay
    }
}

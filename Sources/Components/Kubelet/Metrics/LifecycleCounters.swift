internal import Core
internal import KubernetesAPI

/// The metrics of resizes and of containers' exits.
struct LifecycleCounters: Sendable {
    /// By whether they succeeded.
    let resizeDurations: Metric<Histogram>
    /// By reason.
    let infeasibleResizes: Metric<Int>
    /// By the occasion of the retry.
    let acceptedDeferredResizes: Metric<Int>
    private let requestedResizes: Metric<Int>
    private let exits: Metric<Int>

    init(in registry: MetricRegistry) {
        self.resizeDurations = registry.histogram(
            "kubelet_pod_resize_duration_milliseconds",
            help: "Time to change the cgroups of a pod and its containers.",
            labels: ["success"],
            bounds: [10, 50, 100, 500, 1000, 2000, 5000, 10_000, 20_000, 30_000, 60_000, 120_000, 300_000, 600_000]
        )
        self.infeasibleResizes = registry.counter(
            "kubelet_pod_infeasible_resizes_total",
            help: "Resizes that this node can never grant.",
            labels: ["reason_detail"]
        )
        self.acceptedDeferredResizes = registry.counter(
            "kubelet_pod_deferred_accepted_resizes_total",
            help: "Resizes that were granted after they had to wait.",
            labels: ["retry_trigger"]
        )
        self.requestedResizes = registry.counter(
            "kubelet_container_requested_resizes_total",
            help: "Changes of a request or a limit in the spec of a container.",
            labels: ["operation", "requirement", "resource"]
        )
        self.exits = registry.counter(
            "kubelet_terminated_containers_total",
            help: "Containers that have ended.",
            labels: ["container_type", "exit_code", "reason"]
        )
    }

    /// Counts the requests and limits that differ between two versions of a pod.
    func countResizes(from old: CoreV1.PodSpec, to new: CoreV1.PodSpec) {
        func count(_ old: Resource.Quantity?, to new: Resource.Quantity?, labels: [String]) {
            let before = old?.amount ?? .zero
            let after = new?.amount ?? .zero
            guard before != after else { return }
            let operation = before.isZero ? "add" : after.isZero ? "remove" : after < before ? "decrease" : "increase"
            self.requestedResizes.add(to: [operation] + labels)
        }
        for (old, new) in zip(old.initContainers + old.containers, new.initContainers + new.containers) {
            for name in new.resources.differences(from: old.resources) {
                count(old.resources.requests[name], to: new.resources.requests[name], labels: ["requests", name])
                count(old.resources.limits[name], to: new.resources.limits[name], labels: ["limits", name])
            }
        }
    }

    /// Counts the containers that have ended between two statuses of a pod.
    func countExits(from old: CoreV1.PodStatus, to new: CoreV1.PodStatus) {
        // A container may go from running to CrashLoopBackOff in one step.
        func lastExit(_ status: CoreV1.ContainerStatus) -> CoreV1.ContainerStateTerminated? {
            status.state.terminated ?? status.lastState.terminated
        }
        func count(_ type: String, in list: (CoreV1.PodStatus) -> [CoreV1.ContainerStatus]) {
            for (before, after) in zip(list(old), list(new)) {
                guard let exit = lastExit(after), !exit.containerID.isEmpty,
                    exit.containerID != lastExit(before)?.containerID
                else { continue }
                self.exits.add(to: [type, "\(exit.exitCode)", exit.reason])
            }
        }
        count("container", in: \.containerStatuses)
        count("init_container", in: \.initContainerStatuses)
        count("ephemeral_container", in: \.ephemeralContainerStatuses)
    }

    /// Writes the numbers of resizes that are not complete.
    static func addGauges(of pods: [CoreV1.Pod], to writer: inout MetricsWriter) {
        let conditions = pods.flatMap(\.status.conditions)
        let pending = ["Deferred", "Infeasible"].map { reason in
            let count = conditions.count { $0.type == .podResizePending && $0.reason == reason }
            return (labels: MetricsWriter.label("reason", reason.lowercased()), count)
        }
        writer.add("kubelet_pod_pending_resizes", .gauge, "Pods whose resize is not granted.", pending)
        let granted = conditions.count { $0.type == .podResizeInProgress }
        writer.add("kubelet_pod_in_progress_resizes", .gauge, "Pods whose granted resize is not complete.", granted)
    }
}

internal import Core

/// The metrics that the kubelet's parts update as they work. `KubeletMetrics` adds those that are read during a scrape.
struct KubeletCounters: Sendable {
    /// The page `/metrics/probes`.
    let probeRegistry = MetricRegistry()
    /// The page `/metrics/slis`.
    let health = HealthMetrics()
    /// By container, namespace, pod name, pod UID, probe type and result.
    let probes: Metric<Int>
    /// By whether they are long-running, method, the path's first segment and server type.
    let requests: Metric<Int>
    /// By signal.
    let evictions: Metric<Int>
    let podStarts: Metric<Histogram>
    /// By operation type.
    let podOperations: Metric<Histogram>
    let relistDurations: Metric<Histogram>
    let relistIntervals: Metric<Histogram>
    /// By whether the volume is migrated, operation, status and plugin.
    let storageOperations: Metric<Histogram>
    let imageVolumes: Metric<Int>
    let mountedImageVolumes: Metric<Int>
    let failedImageVolumes: Metric<Int>
    let userNamespaces: Metric<Int>
    let failedUserNamespaces: Metric<Int>
    let lifecycle: LifecycleCounters

    init(in registry: MetricRegistry) {
        self.lifecycle = LifecycleCounters(in: registry)
        self.probes = self.probeRegistry.counter(
            "prober_probe_total",
            help: "Container probes, by result.",
            labels: ["container", "namespace", "pod", "pod_uid", "probe_type", "result"]
        )
        self.requests = registry.counter(
            "kubelet_http_requests_total",
            help: "Requests to the kubelet's server.",
            labels: ["long_running", "method", "path", "server_type"]
        )
        self.evictions = registry.counter("kubelet_evictions", help: "Evicted pods.", labels: ["eviction_signal"])
        let minutes: [Double] = [1, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60]
        self.podStarts = registry.histogram(
            "kubelet_pod_start_duration_seconds",
            help: "Time from the first sight of a pod until it runs.",
            bounds: [0.5, 1, 2, 3, 4, 5, 6, 8, 10, 20, 30, 45] + minutes.map { $0 * 60 }
        )
        self.podOperations = registry.histogram(
            "kubelet_pod_worker_duration_seconds",
            help: "Time of one step in creating, updating or inspecting a pod.",
            labels: ["operation_type"],
            bounds: Histogram.standardBounds
        )
        self.relistDurations = registry.histogram(
            "kubelet_pleg_relist_duration_seconds",
            help: "Time to list the runtime's pods and containers.",
            bounds: Histogram.standardBounds
        )
        self.relistIntervals = registry.histogram(
            "kubelet_pleg_relist_interval_seconds",
            help: "Time between two such lists.",
            bounds: Histogram.standardBounds
        )
        self.storageOperations = registry.histogram(
            "storage_operation_duration_seconds",
            help: "Time to mount a CSI volume.",
            labels: ["migrated", "operation_name", "status", "volume_plugin"],
            bounds: [0.1, 0.25, 0.5, 1, 2.5, 5, 10, 15, 25, 50, 120, 300, 600]
        )
        func counter(_ name: String, _ help: String) -> Metric<Int> {
            let counter = registry.counter("kubelet_\(name)_total", help: help, labels: [])
            counter.add(0, to: [])
            return counter
        }
        self.imageVolumes = counter("image_volume_requested", "Image volumes that containers asked for.")
        self.mountedImageVolumes = counter("image_volume_mounted_succeed", "Image volumes that were mounted.")
        self.failedImageVolumes = counter("image_volume_mounted_errors", "Image volumes that failed to mount.")
        self.userNamespaces = counter("started_user_namespaced_pods", "Starts of pods with a user namespace.")
        self.failedUserNamespaces = counter("started_user_namespaced_pods_errors", "Such starts that failed.")
        // An alert on the rate would miss the first eviction if its series began with it.
        for signal in EvictionSignal.allCases { self.evictions.add(0, to: [signal.rawValue]) }
    }

    /// Drops the probe counters of a pod that is gone.
    func forget(podUID: String) { self.probes.removeAll { labels, _ in labels[3] == podUID } }
}

extension ProbeOutcome {
    /// The outcome as metrics name it.
    var metricResult: String {
        switch self {
        case .success, .warning: "successful"
        case .failure, .timeout: "failed"
        case .error: "unknown"
        }
    }
}

extension PodAction {
    /// The `operation_type` under which the action is timed; nil if its time is mostly that of the pod's own programs.
    var metricOperation: String? {
        switch self {
        case .runSandbox, .pullImage, .startContainer: "create"
        case .prepareVolumes, .mountVolume, .applyResources: "update"
        case .observe: "sync"
        default: nil
        }
    }
}

internal import Core

/// The metrics of kube-scheduler.
struct SchedulerMetrics: Sendable {
    /// The result of a scheduling attempt.
    enum Outcome: String {
        case scheduled, unschedulable, error
    }

    /// The time of filtering and scoring, without that of extenders.
    let algorithmDurations: Metric<Histogram>
    /// The creations of ResourceClaims for extended resources, by `success` or `failure`.
    let claimCreations: Metric<Int>
    private let attempts: Metric<Int>
    private let attemptDurations: Metric<Histogram>
    private let podAttempts: Metric<Histogram>
    private let podDurations: Metric<Histogram>
    private let victims: Metric<Histogram>

    init(in registry: MetricRegistry) {
        let bounds = Histogram.bounds(from: 0.001, factor: 2, count: 15)
        self.algorithmDurations = registry.histogram(
            "scheduler_scheduling_algorithm_duration_seconds",
            help: "Time to choose a node.",
            bounds: bounds
        )
        self.claimCreations = registry.counter(
            "dynamic_resource_allocation_resourceclaim_creates_total",
            help: "ResourceClaims created for extended resources, by result.",
            labels: ["admin_access", "owner_api_group", "owner_api_kind", "status"]
        )
        self.attempts = registry.counter(
            "scheduler_schedule_attempts_total",
            help: "Scheduling attempts, by result.",
            labels: ["profile", "result"]
        )
        self.attemptDurations = registry.histogram(
            "scheduler_scheduling_attempt_duration_seconds",
            help: "Time of a scheduling attempt, with its binding.",
            labels: ["profile", "result"],
            bounds: bounds
        )
        self.podAttempts = registry.histogram(
            "scheduler_pod_scheduling_attempts",
            help: "Attempts that it took to schedule a pod.",
            bounds: [1, 2, 4, 8, 16]
        )
        self.podDurations = registry.histogram(
            "scheduler_pod_scheduling_sli_duration_seconds",
            help: "Time from a pod's entry into the queue to its binding.",
            labels: ["attempts"],
            bounds: Histogram.bounds(from: 0.01, factor: 2, count: 20)
        )
        self.victims = registry.histogram(
            "scheduler_preemption_victims",
            help: "Pods that a preemption has chosen to end.",
            bounds: Histogram.bounds(from: 1, factor: 2, count: 7)
        )
    }

    /// Counts an attempt that ends at `now`.
    func count(_ attempt: SchedulingQueue.Attempt, as outcome: Outcome, profile: String, now: Instant) {
        let labels = [profile, outcome.rawValue]
        self.attempts.add(to: labels)
        self.attemptDurations.record(now - attempt.began, for: labels)
        guard outcome == .scheduled else { return }
        self.podAttempts.record(Double(attempt.number))
        self.podDurations.record(now - attempt.queued, for: [attempt.number < 15 ? "\(attempt.number)" : "15+"])
    }

    func countPreemption(victims: Int) { self.victims.record(Double(victims)) }
}

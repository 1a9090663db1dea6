/// The results of the health checks that clients have asked for, which a component serves at `/metrics/slis`.
package struct HealthMetrics: Sendable {
    /// The metrics of that page.
    package let registry = MetricRegistry()
    private let states: Metric<Int>
    private let counts: Metric<Int>

    package init() {
        self.states = self.registry.gauge(
            "kubernetes_healthcheck",
            help: "1 if a health check passed the last time, else 0.",
            labels: ["name", "type"]
        )
        self.counts = self.registry.counter(
            "kubernetes_healthchecks_total",
            help: "Health checks, by result.",
            labels: ["name", "status", "type"]
        )
    }

    /// Records the result of a check that the server has named.
    /// - Parameter type: `healthz`, `livez` or `readyz`.
    package func record(_ name: String, type: String, isGood: Bool) {
        self.states.set(isGood ? 1 : 0, for: [name, type])
        self.counts.add(to: [name, isGood ? "success" : "error", type])
    }
}

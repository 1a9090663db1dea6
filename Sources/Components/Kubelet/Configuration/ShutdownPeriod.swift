internal import Core

/// The node shutdown grace period for pods from one priority up to that of the next period.
package struct ShutdownPeriod: Hashable, Sendable {
    /// The lowest pod priority that the period applies to.
    package var priority: Int32
    /// The grace period; zero kills pods at once.
    package var duration: Duration

    /// Creates a period for pods of at least the given priority.
    package init(priority: Int32, duration: Duration) {
        self.priority = priority
        self.duration = duration
    }

    /// The lowest priority of critical pods: that of `system-cluster-critical`.
    static let criticalPriority: Int32 = 2_000_000_000

    /// The periods for `--shutdown-grace-period` and `--shutdown-grace-period-critical-pods`; empty if both are zero.
    /// - Parameter critical: the part of `total` for critical pods, which must not be longer than it.
    package static func periods(total: Duration, critical: Duration) -> [ShutdownPeriod] {
        guard total > .zero else { return [] }
        return [
            ShutdownPeriod(priority: 0, duration: total - critical),
            ShutdownPeriod(priority: Self.criticalPriority, duration: critical),
        ]
    }
}

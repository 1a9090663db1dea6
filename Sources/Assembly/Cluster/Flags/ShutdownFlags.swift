internal import ArgumentParser
internal import Core
internal import Kubelet

/// The flags for graceful node shutdown, named after the KubeletConfiguration fields.
struct ShutdownFlags: ParsableArguments {
    @Option(help: "Time to delay node shutdown for pods to terminate, by default 2m; 0s disables graceful shutdown.")
    var shutdownGracePeriod: String?
    @Option(help: "Part of --shutdown-grace-period for critical pods, which terminate last; 30s unless that is set.")
    var shutdownGracePeriodCriticalPods: String?
    @Option(help: "Shutdown grace period per pod priority, as 100000=10s,0=1m; replaces the two flags above.")
    var shutdownGracePeriodByPodPriority = ""

    func apply(to configuration: inout Kubelet.Configuration) throws {
        let periods = try ShutdownPeriod.parse(self.shutdownGracePeriodByPodPriority)
        let isDefault = periods.isEmpty && self.shutdownGracePeriod == nil
        let total = try Self.duration(self.shutdownGracePeriod ?? (isDefault ? "2m" : "0s"), "shutdown-grace-period")
        let critical = try Self.duration(
            self.shutdownGracePeriodCriticalPods ?? (isDefault ? "30s" : "0s"),
            "shutdown-grace-period-critical-pods"
        )
        guard periods.isEmpty || (total == .zero && critical == .zero) else {
            throw ValidationError(
                "--shutdown-grace-period-by-pod-priority must not be given together with --shutdown-grace-period"
            )
        }
        configuration.shutdownPeriods =
            periods.isEmpty ? try ShutdownPeriod.periods(total: total, critical: critical) : periods
    }

    private static func duration(_ text: String, _ flag: String) throws -> Duration {
        guard let nanoseconds = DurationText.decode(text), nanoseconds >= 0 else {
            throw ValidationError("--\(flag) \"\(text)\" must be a duration like 1m30s")
        }
        return .nanoseconds(nanoseconds)
    }
}

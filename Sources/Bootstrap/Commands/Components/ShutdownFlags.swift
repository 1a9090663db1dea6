internal import ArgumentParser
internal import Core
internal import Kubelet

/// How long pods have when the machine shuts down, by the names of the kubelet's configuration.
struct ShutdownFlags: ParsableArguments {
    @Option(help: "How long the machine's shutdown is held up for pods to end; 0s leaves them to it.")
    var shutdownGracePeriod = "0s"
    @Option(help: "The part of it that is kept for critical pods, which end last.")
    var shutdownGracePeriodCriticalPods = "0s"
    @Option(help: "In place of both: how long pods of each priority have, as 100000=10s,0=1m.")
    var shutdownGracePeriodByPodPriority = ""

    func apply(to configuration: inout Kubelet.Configuration) throws {
        let total = try Self.duration(self.shutdownGracePeriod, "shutdown-grace-period")
        let critical = try Self.duration(self.shutdownGracePeriodCriticalPods, "shutdown-grace-period-critical-pods")
        let periods = try ShutdownPeriod.parse(self.shutdownGracePeriodByPodPriority)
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

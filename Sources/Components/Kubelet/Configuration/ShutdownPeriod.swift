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
    /// - Throws: `ShutdownFlagError` when they contradict each other.
    package static func periods(total: Duration, critical: Duration) throws(ShutdownFlagError) -> [ShutdownPeriod] {
        guard total >= .zero, critical >= .zero, critical <= total else {
            throw ShutdownFlagError(
                "--shutdown-grace-period-critical-pods must not be longer than --shutdown-grace-period"
            )
        }
        guard total == .zero || total >= .seconds(1) else {
            throw ShutdownFlagError("--shutdown-grace-period must be zero or at least 1s")
        }
        guard total > .zero else { return [] }
        return [
            ShutdownPeriod(priority: 0, duration: total - critical),
            ShutdownPeriod(priority: Self.criticalPriority, duration: critical),
        ]
    }

    /// Parses a list like `100000=10s,0=60s`, and returns the periods by ascending priority.
    package static func parse(_ text: String) throws(ShutdownFlagError) -> [ShutdownPeriod] {
        var periods: [Int32: Duration] = [:]
        for item in text.split(separator: ",") {
            let parts = item.split(separator: "=", omittingEmptySubsequences: false)
            guard parts.count == 2, let priority = Int32(parts[0]),
                let nanoseconds = DurationText.decode(String(parts[1])), nanoseconds >= 0
            else {
                let flag = "--shutdown-grace-period-by-pod-priority"
                throw ShutdownFlagError("\(flag) \"\(item)\" must be a priority and a duration like 100000=10s")
            }
            guard periods.updateValue(.nanoseconds(nanoseconds), forKey: priority) == nil else {
                throw ShutdownFlagError("--shutdown-grace-period-by-pod-priority names \(priority) twice")
            }
        }
        return periods.sorted { $0.key < $1.key }.map { ShutdownPeriod(priority: $0.key, duration: $0.value) }
    }
}

/// An invalid value of a graceful node shutdown flag.
package struct ShutdownFlagError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The message, naming the flag and its valid values.
    package var description: String

    init(_ description: String) { self.description = description }
}

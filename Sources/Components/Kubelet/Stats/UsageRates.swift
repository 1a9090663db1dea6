internal import Core
internal import Synchronization

/// Converts cumulative CPU time to rates. A rate covers the time since the previous sample or, for the first sample,
/// since its container, pod or node started. State: `Mutex`.
final class UsageRates: Sendable {
    private struct Sample {
        var at: Instant
        var nanoseconds: UInt64
        /// Nanoseconds a second, over the time before this sample.
        var rate: UInt64
    }

    /// The shortest time between samples, so that several readers do not shrink the window that a rate covers.
    private static let windowMin = Duration.seconds(5)

    private let samples = Mutex<[String: Sample]>([:])

    /// Returns the CPU usage in nanocores (billionths of a CPU).
    /// - Parameters:
    ///   - name: a container's ID, a pod's UID, or `node`.
    ///   - nanoseconds: its cumulative CPU time.
    ///   - age: the time since it started.
    ///   - now: the time on the steady clock.
    func rate(of name: String, nanoseconds: UInt64, age: Duration, now: Instant) -> UInt64 {
        self.samples.withLock { samples in
            let known = samples[name]
            if let known, now - known.at < Self.windowMin { return known.rate }
            let window = known.map { now - $0.at } ?? max(age, .milliseconds(1))
            let used = nanoseconds - min(known?.nanoseconds ?? 0, nanoseconds)
            let rate = UInt64(clamping: Int64(min(Double(used) / (window / .seconds(1)), 1e18)))
            samples[name] = Sample(at: now, nanoseconds: nanoseconds, rate: rate)
            return rate
        }
    }

    /// Drops the samples of all other names.
    func keep(only names: Set<String>) {
        self.samples.withLock { samples in samples = samples.filter { names.contains($0.key) } }
    }
}

internal import Core
internal import Synchronization

/// Turns counts of processor time into rates: each over the time since the look before, or, at the first look, since
/// its owner began. State: `Mutex`.
final class UsageRates: Sendable {
    private struct Sample {
        var at: Instant
        var nanoseconds: UInt64
        /// Nanoseconds a second, over the time before this sample.
        var rate: UInt64
    }

    /// Several readers must not make the time that they look at short.
    private static let windowMin = Duration.seconds(5)

    private let samples = Mutex<[String: Sample]>([:])

    /// Nanocores: billionths of a processor.
    /// - Parameters:
    ///   - name: whose time it is: a container's id, a pod's uid, `node`.
    ///   - nanoseconds: all its time on processors.
    ///   - age: how long it has been there.
    ///   - now: of the steady clock.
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

    /// Forgets who is gone.
    func keep(only names: Set<String>) {
        self.samples.withLock { samples in samples = samples.filter { names.contains($0.key) } }
    }
}

internal import Core
internal import Synchronization

/// The results of the health checks that clients have asked for, which `/metrics/slis` serves.
final class HealthMetrics: Sendable {
    private struct Check: Hashable {
        var name: String
        var type: String
    }

    private struct Results {
        var isGood = false
        var successes = 0
        var errors = 0
    }

    /// Only the server names checks, which limits their number.
    private let results = Mutex<[Check: Results]>([:])

    /// - Parameter type: `healthz`, `livez` or `readyz`.
    func record(_ name: String, type: String, isGood: Bool) {
        self.results.withLock { all in
            let check = Check(name: name, type: type)
            var results = all[check] ?? Results()
            results.isGood = isGood
            if isGood { results.successes += 1 } else { results.errors += 1 }
            all[check] = results
        }
    }

    func write(to writer: inout MetricsWriter) {
        var states: [(labels: String, Int)] = []
        var counts: [(labels: String, Int)] = []
        for (check, results) in self.results.withLock({ $0 }) {
            states.append((MetricsWriter.labels(["name": check.name, "type": check.type]), results.isGood ? 1 : 0))
            for (status, count) in [("success", results.successes), ("error", results.errors)] where count > 0 {
                counts.append(
                    (MetricsWriter.labels(["name": check.name, "status": status, "type": check.type]), count)
                )
            }
        }
        writer.add("kubernetes_healthcheck", .gauge, "1 if a health check passed the last time, else 0.", states)
        writer.add("kubernetes_healthchecks_total", .counter, "Health checks, by result.", counts)
    }
}

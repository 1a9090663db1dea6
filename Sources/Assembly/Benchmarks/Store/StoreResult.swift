/// The measurements of one row on one server.
struct StoreResult: Sendable {
    var row: StoreRow
    var operations: Int
    var elapsed: Duration
    var latency: Samples
    /// The server's CPU time; nil when its processes are not known.
    var processor: Duration?
    var residentBytes: Int
    var anonymousBytes: Int

    var rate: Double { Double(self.operations) / self.elapsed.seconds }

    /// The server's CPU seconds per 1,000 operations.
    var processorPerThousand: Double? {
        self.processor.map { $0.seconds / Double(max(self.operations, 1)) * 1_000 }
    }

    var summary: String {
        var parts = [
            "\(self.rate, decimals: 0)/s",
            "p50 \(Self.text(self.latency.percentile(0.5)))",
            "p99 \(Self.text(self.latency.percentile(0.99)))",
            "p99.9 \(Self.text(self.latency.percentile(0.999)))",
        ]
        if let used = self.processorPerThousand {
            parts.append("CPU \(used, decimals: 4) s a 1,000")
            parts.append("RSS \(self.residentBytes >> 20) MiB, anonymous \(self.anonymousBytes >> 20) MiB")
        }
        return parts.joined(separator: ", ")
    }

    /// Returns the ratios of this result's rate and costs to another's.
    func comparison(with other: StoreResult) -> String {
        let tail = self.latency.percentile(0.99).seconds / max(other.latency.percentile(0.99).seconds, 1e-9)
        var parts = [
            "rate x\(self.rate / max(other.rate, 0.001), decimals: 2)",
            "p99 x\(tail, decimals: 2)",
        ]
        if let own = self.processorPerThousand, let others = other.processorPerThousand, others > 0 {
            parts.append("CPU x\(own / others, decimals: 2)")
            let memory = Double(self.anonymousBytes) / Double(max(other.anonymousBytes, 1))
            parts.append("anonymous memory x\(memory, decimals: 2)")
        }
        return parts.joined(separator: ", ")
    }

    private static func text(_ duration: Duration) -> String {
        "\(duration.seconds * 1_000, decimals: 3) ms"
    }
}

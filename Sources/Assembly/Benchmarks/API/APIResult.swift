/// The measurements of one row on one server.
struct APIResult: Sendable {
    var row: APIRow
    /// The number of requests, or of events in a watch row.
    var operations: Int
    var elapsed: Duration
    var latency: Samples
    /// The server's CPU time; nil when its process is not known.
    var processor: Duration?
    /// The server's peak resident memory during the row.
    var peakResidentBytes: Int

    var summary: String {
        var parts = [
            "\(Double(self.operations) / self.elapsed.seconds, decimals: 0)/s",
            "p50 \(Self.text(self.latency.percentile(0.5)))",
            "p99 \(Self.text(self.latency.percentile(0.99)))",
        ]
        if let processor {
            let perThousand = processor.seconds / Double(max(self.operations, 1)) * 1_000
            parts.append("CPU \(perThousand, decimals: 4) s a 1,000")
            parts.append("peak RSS \(self.peakResidentBytes >> 20) MiB")
        }
        return parts.joined(separator: ", ")
    }

    private static func text(_ duration: Duration) -> String {
        "\(duration.seconds * 1_000, decimals: 3) ms"
    }
}

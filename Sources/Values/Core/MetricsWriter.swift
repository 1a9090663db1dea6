/// Writes metrics in the Prometheus text format: for each family, its HELP and TYPE lines and then its samples.
package struct MetricsWriter {
    /// The Prometheus metric type.
    package enum Kind: String, Sendable {
        case counter
        case gauge
        case histogram
    }

    package private(set) var text = ""

    package init() {}

    /// Adds a metric with one unlabeled value.
    package mutating func add(_ name: String, _ kind: Kind, _ help: String, _ value: some Numeric) {
        self.add(name, kind, help, [("", value)])
    }

    /// Adds a metric family with one value per label set. An empty family is left out.
    package mutating func add<N: Numeric>(_ name: String, _ kind: Kind, _ help: String, _ values: [(labels: String, N)])
    {
        guard !values.isEmpty else { return }
        self.begin(name, kind, help)
        for (labels, value) in values.sorted(by: { $0.labels < $1.labels }) {
            self.text += labels.isEmpty ? "\(name) \(value)\n" : "\(name){\(labels)} \(value)\n"
        }
    }

    /// Adds a histogram family with one histogram per label set.
    package mutating func add(_ name: String, _ help: String, _ values: [(labels: String, Histogram)]) {
        guard !values.isEmpty else { return }
        self.begin(name, .histogram, help)
        for (labels, histogram) in values.sorted(by: { $0.labels < $1.labels }) {
            let prefix = labels.isEmpty ? "" : labels + ","
            var total = 0
            for (bound, count) in zip(histogram.bounds, histogram.counts) {
                total += count
                self.text += "\(name)_bucket{\(prefix)le=\"\(Self.number(bound))\"} \(total)\n"
            }
            self.text += "\(name)_bucket{\(prefix)le=\"+Inf\"} \(histogram.count)\n"
            let suffix = labels.isEmpty ? "" : "{\(labels)}"
            self.text += "\(name)_sum\(suffix) \(histogram.sum)\n\(name)_count\(suffix) \(histogram.count)\n"
        }
    }

    /// Formats a label as `name="value"`, escaping backslashes, quotes and newlines.
    package static func label(_ name: String, _ value: String) -> String {
        let escaped = value.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"").replacing("\n", with: "\\n")
        return "\(name)=\"\(escaped)\""
    }

    /// Formats several labels, separated by commas.
    package static func labels(_ values: KeyValuePairs<String, String>) -> String {
        values.map(Self.label).joined(separator: ",")
    }

    private mutating func begin(_ name: String, _ kind: Kind, _ help: String) {
        self.text += "# HELP \(name) \(help)\n# TYPE \(name) \(kind.rawValue)\n"
    }

    /// Whole numbers without a fraction, as Go prints them.
    private static func number(_ value: Double) -> String {
        value == value.rounded() && abs(value) < 1e15 ? String(Int(value)) : "\(value)"
    }
}

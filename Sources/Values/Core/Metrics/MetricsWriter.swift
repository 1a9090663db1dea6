/// Writes metrics in the Prometheus text format: for each family, its HELP and TYPE lines and then its samples.
package struct MetricsWriter {
    /// The Prometheus metric type.
    package enum Kind: String, Sendable {
        case counter
        case gauge
        case histogram
    }

    /// The value of a sample.
    package typealias Number = Numeric & CustomStringConvertible

    /// The media type of `text`.
    package static let contentType = "text/plain; version=0.0.4; charset=utf-8"

    package private(set) var text = ""

    package init() {}

    /// Adds a metric with one unlabeled value.
    package mutating func add(_ name: String, _ kind: Kind, _ help: String, _ value: some Number) {
        self.add(name, kind, help, [("", value)])
    }

    /// Adds a metric family with one value per label set. An empty family is left out.
    package mutating func add<N: Number>(_ name: String, _ kind: Kind, _ help: String, _ values: [(labels: String, N)])
    {
        guard !values.isEmpty else { return }
        self.begin(name, kind, help)
        for (labels, value) in values.sorted(by: { $0.labels < $1.labels }) {
            self.addSample(name, labels: labels, value: value.description)
        }
    }

    /// Adds a histogram family with one histogram per label set. All must have the same bounds.
    package mutating func add(_ name: String, _ help: String, _ values: [(labels: String, Histogram)]) {
        guard let bounds = values.first?.1.bounds else { return }
        self.begin(name, .histogram, help)
        let ends = (bounds.map(Self.bound) + ["+Inf"]).map { "le=\"\($0)\"} " }
        for (labels, histogram) in values.sorted(by: { $0.labels < $1.labels }) {
            let start = labels.isEmpty ? "\(name)_bucket{" : "\(name)_bucket{\(labels),"
            var total = 0
            for (end, count) in zip(ends, histogram.counts) {
                total += count
                self.text += start
                self.text += end
                self.text += total.description
                self.text += "\n"
            }
            self.addSample(name + "_sum", labels: labels, value: histogram.sum.description)
            self.addSample(name + "_count", labels: labels, value: total.description)
        }
    }

    /// Adds `kubernetes_build_info`, which every component of Kubernetes has.
    package mutating func addBuildInfo() {
        let version = ProductVersion.kubernetes
        let numbers = version.dropFirst().split(separator: ".").map { String($0) }
        let labels = Self.labels([
            "git_version": version, "major": numbers[0], "minor": numbers[1], "platform": ProductVersion.platform,
        ])
        self.add("kubernetes_build_info", .gauge, "Build information.", [(labels, 1)])
    }

    /// Formats a label as `name="value"`, escaping backslashes, quotes and newlines.
    package static func label(_ name: String, _ value: String) -> String {
        let isPlain = value.utf8.allSatisfy { $0 != UInt8(ascii: "\\") && $0 != UInt8(ascii: "\"") && $0 != 10 }
        guard !isPlain else { return "\(name)=\"\(value)\"" }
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

    private mutating func addSample(_ name: String, labels: String, value: String) {
        self.text += name
        if !labels.isEmpty {
            self.text += "{"
            self.text += labels
            self.text += "}"
        }
        self.text += " "
        self.text += value
        self.text += "\n"
    }

    /// Spells a bucket's bound as Go does, since queries compare it as text: `0.5`, `1`, `2.592e+06`.
    private static func bound(_ value: Double) -> String {
        guard let whole = UInt64(exactly: value) else { return value.description }
        guard whole >= 1_000_000 else { return whole.description }
        var digits = Array(whole.description.utf8)
        let exponent = digits.count - 1
        while digits.last == UInt8(ascii: "0") { digits.removeLast() }
        if digits.count > 1 { digits.insert(UInt8(ascii: "."), at: 1) }
        return String(decoding: digits, as: UTF8.self) + (exponent < 10 ? "e+0" : "e+") + exponent.description
    }
}

internal import KubernetesAPI

/// The sum of one metric's series in Prometheus' text format, read piece by piece so that no answer is held whole.
struct MetricTally: Sendable {
    /// The metric's sum.
    enum Reading: Hashable, Sendable {
        /// The sum of the series with the requested name.
        case value(Double)
        /// The sum of the counter `X_total`, when `X_per_second` was requested.
        case counter(Double)
    }

    /// The error for a response that exceeds a limit.
    struct TooLarge: Error {}

    private static let rateSuffix = "_per_second"
    private static let bytesMax = 8 << 20
    private static let lineBytesMax = 16 << 10
    private static let seriesMax = 10_000

    private let name: String
    private let counterName: String?
    private let selector: LabelSelector
    /// The start of every line that is worth parsing.
    private let stem: [UInt8]
    private var line: [UInt8] = []
    private var bytes = 0
    private var series = 0
    private var sums: [String: Double] = [:]

    /// - Parameter selector: selects series by their labels.
    init(name: String, selector: LabelSelector) {
        let isRate = name.hasSuffix(Self.rateSuffix)
        let stem = String(name.dropLast(isRate ? Self.rateSuffix.count : 0))
        self.name = name
        self.counterName = isRate ? stem + "_total" : nil
        self.selector = selector
        self.stem = Array(stem.utf8)
    }

    mutating func read(_ piece: [UInt8]) throws(TooLarge) {
        self.bytes += piece.count
        guard self.bytes <= Self.bytesMax else { throw TooLarge() }
        for (place, part) in piece.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).enumerated() {
            if place > 0 { self.endLine() }
            self.line += part
            guard self.line.count <= Self.lineBytesMax, self.series <= Self.seriesMax else { throw TooLarge() }
        }
    }

    /// Returns the sum once the response has ended; nil if there was no series or the sum is not finite.
    mutating func finish() -> Reading? {
        self.endLine()
        guard self.sums.values.allSatisfy(\.isFinite) else { return nil }
        if let value = self.sums[self.name] { return .value(value) }
        return self.counterName.flatMap { self.sums[$0] }.map { .counter($0) }
    }

    private mutating func endLine() {
        defer { self.line.removeAll(keepingCapacity: true) }
        guard self.line.starts(with: self.stem) else { return }
        self.series += 1
        if self.line.last == UInt8(ascii: "\r") { self.line.removeLast() }
        guard let sample = MetricsSample(String(decoding: self.line, as: UTF8.self)[...]),
            sample.name == self.name || sample.name == self.counterName, self.selector.matches(sample.labels)
        else { return }
        self.sums[sample.name, default: 0] += sample.value
    }
}
